import { fieldsOf } from "../../../core/util/objects.ts";
import { RejectedError } from "../conversations/channel.ts";
import { LOOKUP_MS } from "../conversations/thread-privacy.ts";
import { type SlackApi, SlackError } from "./slack-api.ts";
import { parseThreadId } from "./slack-events.ts";

/** Flags of a conversation whose readers are not the people of the workspace. */
const NOT_PUBLIC = ["is_im", "is_mpim", "is_group", "is_shared", "is_ext_shared", "is_org_shared", "is_pending_ext_shared"];

/** See `Channel.isPublic`. A private channel can have the same kind of ID as a public one, and a mention does not name its type. */
export async function isPublicThread(api: SlackApi, thread: string): Promise<boolean> {
  try {
    const channel = fieldsOf((await api.call("conversations.info", { channel: parseThreadId(thread).channel }, LOOKUP_MS))["channel"]);
    return channel["is_private"] === false && !NOT_PUBLIC.some((flag) => channel[flag]);
  } catch (error) {
    throw error instanceof SlackError && error.code === "missing_scope" ? new RejectedError(error.message) : error;
  }
}

/** Returns the channel of an event which reports that it has become private or shared; null for other events. Pure. */
export function restrictedChannel(event: unknown): string | null {
  const { type, subtype, channel } = fieldsOf(event);
  const isRestricted = type === "channel_shared" || (type === "message" && subtype === "channel_convert_to_private");
  return isRestricted && typeof channel === "string" ? channel : null;
}
