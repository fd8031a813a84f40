import type { ActivityHandlers, UnwatchSessionsReceived, WatchSessionsReceived } from "../../../generated/gateway/handlers.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import { serializeError } from "../../../generated/gateway/serializers.ts";
import type { SessionActivity } from "../../../generated/gateway/types.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { Call } from "../../core/request/call.ts";
import { encodeCursor, keyInCursor, limitPageBytes } from "../../core/request/paging.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import type { ActivityFeed } from "../directory/activity-feed.ts";
import type { ActivityReader } from "../log/broadcaster.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import { type EventStreams, SSE_TYPE } from "./event-streams.ts";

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
        const { code, message } = toGatewayError(error, () => call.logger);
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

interface ActivityOperationsOptions {
  feed: ActivityFeed;
  streams: EventStreams;
}

/** REST operations of `/api/v1/activity`. */
export class ActivityOperations implements rest.ActivityOperations<SessionCall> {
  readonly #options: ActivityOperationsOptions;

  constructor(options: ActivityOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor, waiting, recent }: rest.ActivityListInput, call: SessionCall): Promise<rest.ActivityListResult> {
    const { streams, feed } = this.#options;
    if (call.accepts(SSE_TYPE)) {
      return { status: 200, contentType: SSE_TYPE, body: streams.openActivity(feed, recent, call.membership, call.http) };
    }
    const after = keyInCursor(cursor);
    const activities = await feed.query(call.membership.tenantId, { userId: call.membership.userId, waiting, after, count: limit + 1 });
    const items = limitPageBytes(
      activities.slice(0, limit).map((activity): SessionActivity => ({ type: "session_activity", ...activity })),
    );
    const last = items.length === activities.length ? undefined : items.at(-1)?.session.id;
    return { status: 200, body: { items, nextCursor: last === undefined ? null : encodeCursor([last]) } };
  }
}
