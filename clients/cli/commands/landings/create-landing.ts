import type { Landing, NewLanding, RestClient } from "#sdk";
import { unreadRepair } from "../../../shared/error-details.ts";
import { askToConfirm, isYes } from "../../confirmation.ts";
import { CommandError } from "../../errors.ts";
import { shortId } from "../../session-reference.ts";
import { marked } from "../../style.ts";

/** Starts a landing. If an earlier one has left an unread repair, shows that and asks first. */
export async function createLanding(rest: RestClient, sessionId: string, body: NewLanding): Promise<{ readonly body: Landing }> {
  try {
    return await rest.landings.create({ sessionId, body });
  } catch (error) {
    const unread = unreadRepair(error);
    if (unread === undefined) throw error;
    const patch = await (await rest.sessionChanges.patch({ sessionId, ...unread })).body.text();
    process.stderr.write(
      `An earlier landing of ${shortId(sessionId)} has left a repair that nobody has read:\n${marked(patch).trimEnd()}\n`,
    );
    if (!isYes(await askToConfirm("Land these changes too? [y/N]", `--confirm-unread ${unread.to}`)))
      throw new CommandError("The landing has not started.");
    return rest.landings.create({ sessionId, body: { ...body, confirmUnread: unread.to } });
  }
}
