import type { ActivityHandlers, UnwatchSessionsReceived, WatchSessionsReceived } from "../../generated/gateway/handlers.ts";
import { serializeError } from "../../generated/gateway/serializers.ts";
import { textFrame } from "../../packages/event-log/text-frame.ts";
import type { Call } from "../core/request/call.ts";
import { toGatewayError } from "../core/request/report-error.ts";
import type { ActivityFeed } from "./activity/activity-feed.ts";
import type { ActivityReader } from "./log/broadcaster.ts";
import type { SessionRuntime } from "./session-runtime.ts";

type ActivityCall = Call<SessionRuntime, ActivityReader>;

/** Subscribes connections to the activity of all sessions of their tenant. */
export class ActivityService implements ActivityHandlers<ActivityCall> {
  readonly #feed: ActivityFeed;

  constructor(feed: ActivityFeed) {
    this.#feed = feed;
  }

  async watchSessions({ type, recent }: WatchSessionsReceived, call: ActivityCall) {
    const reader = activityReader(call);
    const { tenantId } = call.membership;
    call.afterReply(() => {
      this.#feed.watch(tenantId, reader, recent).catch((error: unknown) => {
        const { code, message } = toGatewayError(error, () => call.log);
        reader.deliverMessage(textFrame(serializeError({ code, message, messageType: type })));
        reader.flush();
      });
    });
    return { messageType: type };
  }

  async unwatchSessions({ type }: UnwatchSessionsReceived, call: ActivityCall) {
    this.#feed.unwatch(call.membership.tenantId, activityReader(call));
    return { messageType: type };
  }
}

function activityReader({ connection }: ActivityCall): ActivityReader {
  if (connection === null) throw new Error("The call has no connection.");
  return connection;
}
