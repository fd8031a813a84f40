import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import type { Mutant } from "../mutant.ts";
import {
  changed,
  confusingIdentities,
  type MutantDescription,
  onBody,
  onClientFrame,
  onRequest,
  onServerFrame,
  onSocket,
} from "../tamper.ts";

/** Servers that violate the requirements for sessions, logs and tenants. */
export const SESSION_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "metadata-lost", rule: "WS-SESSION-1", about: "A new session lacks its metadata." }, (frame) =>
    frame["type"] === "session_created" && isObject(frame["session"])
      ? changed(frame, { session: { ...frame["session"], metadata: {} } })
      : frame,
  ),
  onServerFrame(
    { name: "unknown-agent-other-code", rule: "WS-SESSION-2", about: "An unknown agent type fails with the wrong code." },
    (frame) => (frame["code"] === "AGENT_NOT_FOUND" ? changed(frame, { code: "NOT_FOUND" }) : frame),
  ),
  onClientFrame({ name: "cursor-ignored", rule: "WS-SESSION-3", about: "Always returns the first page of sessions." }, (frame) =>
    frame["type"] === "list_sessions" ? changed(frame, { cursor: undefined }) : frame,
  ),
  onClientFrame({ name: "archived-listed", rule: "WS-SESSION-4", about: "Always lists archived sessions." }, (frame) =>
    frame["type"] === "list_sessions" ? changed(frame, { includeArchived: true }) : frame,
  ),
  onServerFrame({ name: "missing-other-code", rule: "WS-SESSION-8", about: "An unknown session fails with the wrong code." }, (frame) =>
    frame["code"] === "SESSION_NOT_FOUND" ? changed(frame, { code: "NOT_FOUND" }) : frame,
  ),
  onServerFrame(
    { name: "no-announcements", rule: "WS-SESSION-9", about: "Does not announce changes of sessions to the tenant." },
    (frame) =>
      frame["ref"] === undefined && /^session_(created|updated|archived|unarchived|deleted)$/.test(String(frame["type"])) ? null : frame,
  ),
  onServerFrame({ name: "silent-naming", rule: "WS-SESSION-NAME-1", about: "Does not announce a new name." }, (frame) =>
    frame["ref"] === undefined && frame["type"] === "session_updated" ? null : frame,
  ),
  onBody({ name: "values-lost", rule: "REST-VALUES-1", about: "Stores no values of sessions." }, /\/values$/, () => ({ values: {} })),
  onSocket({ name: "delete-archives", rule: "WS-SESSION-7", about: "Archives sessions instead of deleting them." }, () => ({
    toServer: (frame) => (frame["type"] === "delete_session" ? changed(frame, { type: "archive_session" }) : frame),
    toClient: (frame) =>
      frame["type"] === "session_archived" && isObject(frame["session"])
        ? changed({ type: "session_deleted", sessionId: frame["session"]["id"] ?? "" }, { ref: frame["ref"] })
        : frame,
  })),
  onServerFrame({ name: "no-epoch", rule: "WS-JOIN-1", about: "The snapshot has the wrong `lastSeq`." }, (frame) =>
    frame["type"] === "state_snapshot" ? changed(frame, { lastSeq: Number(frame["lastSeq"]) + 1 }) : frame,
  ),
  onSocket({ name: "replay-gap", rule: "WS-JOIN-2", about: "The replay omits an event." }, () =>
    inReplay((frame, count) => (count === 2 ? null : frame)),
  ),
  onSocket({ name: "replay-twice", rule: "WS-JOIN-2", about: "The replay repeats an event." }, () =>
    inReplay((frame, count) => (count === 2 ? [frame, frame] : frame)),
  ),
  onClientFrame({ name: "live-join-replays", rule: "WS-JOIN-3", about: "Joining without a cursor replays the whole log." }, (frame) =>
    frame["type"] === "join_session" && frame["afterSeq"] === undefined ? changed(frame, { afterSeq: 0 }) : frame,
  ),
  onClientFrame({ name: "epoch-ignored", rule: "WS-JOIN-4", about: "Accepts a cursor of another epoch." }, (frame) =>
    frame["type"] === "join_session" ? changed(frame, { epoch: undefined }) : frame,
  ),
  onServerFrame({ name: "turn-not-in-snapshot", rule: "WS-JOIN-5", about: "The snapshot lacks the running turn." }, (frame) =>
    frame["type"] === "state_snapshot" ? changed(frame, { activeTurn: null }) : frame,
  ),
  onClientFrame({ name: "leave-stays", rule: "WS-JOIN-6", about: "Continues to send events after `leave_session`." }, (frame, wire) => {
    if (frame["type"] !== "leave_session") return frame;
    wire.answer(changed({ type: "ack", messageType: "leave_session", sessionId: frame["sessionId"] ?? "" }, { ref: frame["ref"] }));
    return null;
  }),
  onSocket({ name: "seq-gap", rule: "WS-LOG-1", about: "`seq` skips a number." }, () =>
    live((frame, count) => shifted(frame, count > 2 ? 1 : 0)),
  ),
  onSocket({ name: "seq-reused", rule: "WS-LOG-1", about: "`seq` repeats a number." }, () =>
    live((frame, count) => shifted(frame, count > 2 ? -1 : 0)),
  ),
  {
    name: "published-before-commit",
    rule: "WS-LOG-2",
    about: "Loses an event that clients have received when killed.",
    service: "gateway",
    begin() {
      const last = new Map<string, number>();
      const lost = new Map<string, number>();
      return {
        restarted() {
          for (const [session, seq] of last) lost.set(session, seq);
        },
        socket: () => ({
          toClient(frame) {
            const { seq } = frame;
            const session = String(frame["sessionId"] ?? (isObject(frame["session"]) ? frame["session"]["id"] : ""));
            const gone = lost.get(session);
            if (gone === undefined) {
              if (typeof seq === "number") last.set(session, Math.max(last.get(session) ?? 0, seq));
              return frame;
            }
            if (typeof frame["lastSeq"] === "number") return changed(frame, { lastSeq: frame["lastSeq"] - 1 });
            if (typeof seq !== "number" || seq < gone) return frame;
            return seq === gone && frame["type"] !== "session_synced" ? null : shifted(frame, -1);
          },
        }),
      };
    },
  },
  onSocket({ name: "replay-differs", rule: "WS-LOG-4", about: "A replayed event has a different time than the live one." }, () =>
    inReplay((frame) => changed(frame, { ts: Number(frame["ts"]) + 1 })),
  ),
  {
    name: "order-by-client",
    rule: "WS-LOG-3",
    about: "Every other client receives a text and the following event in reverse order.",
    service: "gateway",
    begin() {
      let connections = 0;
      return {
        socket() {
          connections += 1;
          return connections % 2 === 1 ? {} : textFallsBehind();
        },
      };
    },
  },
  onSocket({ name: "text-falls-behind", rule: "WS-LOG-5", about: "Sends a text after the event that follows it." }, textFallsBehind),
  onServerFrame({ name: "events-one-less", rule: "WS-EVENTS-1", about: "A page of events omits the first one." }, (frame) =>
    frame["type"] === "events" && Array.isArray(frame["events"]) ? changed(frame, { events: frame["events"].slice(1) }) : frame,
  ),
  onServerFrame({ name: "history-without-agent", rule: "WS-HISTORY-1", about: "The history contains only messages of users." }, (frame) =>
    frame["type"] === "history" && Array.isArray(frame["messages"])
      ? changed(frame, { messages: frame["messages"].filter((message) => isObject(message) && message["role"] === "user") })
      : frame,
  ),
  onServerFrame({ name: "skips-a-state", rule: "WS-STATE-1", about: "A session becomes ready without being activated." }, (frame) =>
    frame["type"] === "session_state" && frame["previous"] === "inactive" ? changed(frame, { status: "ready" }) : frame,
  ),
  onServerFrame(
    { name: "restart-not-told", rule: "WS-STATE-2", about: "A turn interrupted by a restart ends with the wrong code." },
    (frame) => (frame["code"] === "GATEWAY_RESTARTED" ? changed(frame, { code: "AGENT_FAILED" }) : frame),
  ),
  confusingIdentities(
    { name: "foreign-session-served", rule: "WS-TENANT-1", about: "Accepts requests to a session of another tenant." },
    { stranger: "owner" },
  ),
  onServerFrame(
    {
      name: "foreign-session-other-words",
      rule: "WS-TENANT-1",
      about: "The errors for sessions of other tenants and for unknown sessions differ.",
    },
    (frame) => {
      // The real server returns identical errors, so vary the message.
      return frame["code"] === "SESSION_NOT_FOUND" ? changed(frame, { message: `${String(frame["message"])} (${Math.random()})` }) : frame;
    },
  ),
  confusingIdentities(
    { name: "foreign-sessions-listed", rule: "WS-TENANT-2", about: "Lists sessions of another tenant." },
    { stranger: "owner" },
  ),
  confusingIdentities({ name: "foreign-events", rule: "WS-TENANT-3", about: "Sends events to another tenant." }, { stranger: "owner" }),
];

/** Servers that violate the requirements for epochs. */
export const EPOCH_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "history-without-epoch", rule: "WS-EPOCH-1", about: "Omits the epoch of the history." }, (frame) =>
    frame["type"] === "history" ? changed(frame, { epoch: undefined }) : frame,
  ),
  {
    name: "epoch-lost-by-kill",
    rule: "WS-EPOCH-2",
    about: "Resets every cursor after a restart.",
    service: "gateway",
    begin() {
      let isRestarted = false;
      return {
        restarted() {
          isRestarted = true;
        },
        socket: () => ({ toServer: (frame) => (isRestarted && "epoch" in frame ? changed(frame, { epoch: "other" }) : frame) }),
      };
    },
  },
];

/** Servers that violate the requirements for forks. */
export const FORK_MUTANTS: readonly Mutant[] = [
  ignoringForkField("seq", "fork-takes-all", "REST-FORK-1"),
  ignoringForkField("agentType", "fork-keeps-agent", "REST-FORK-2"),
  ignoringForkField("settings", "fork-keeps-settings", "REST-FORK-3"),
  ignoringForkField("source", "fork-without-clone", "REST-FORK-4"),
  ignoringForkField("mcpServerNames", "fork-keeps-servers", "REST-FORK-5"),
];

/** Servers that violate the requirements for the running turn in a snapshot. */
export const TURN_SNAPSHOT_MUTANTS: readonly Mutant[] = [
  omittingTurnField("retry", { name: "wait-unexplained", rule: "WS-RETRYING-1", about: "Omits a wait for the model from the snapshot." }),
  omittingTurnField("separatedText", {
    name: "texts-joined",
    rule: "WS-SEPARATED-1",
    about: "Joins the texts around a tool call in the snapshot.",
  }),
];

/** Changes the events between a snapshot and `session_synced`. `count` numbers them from 1. */
function inReplay(tamper: (frame: JsonObject, count: number) => JsonObject | readonly JsonObject[] | null) {
  let count = 0;
  let isReplay = false;
  return {
    toClient(frame: JsonObject) {
      if (frame["type"] === "state_snapshot") {
        isReplay = true;
        count = 0;
      }
      if (frame["type"] === "session_synced") isReplay = false;
      if (!isReplay || typeof frame["seq"] !== "number") return frame;
      count += 1;
      return tamper(frame, count);
    },
  };
}

/** Changes live events. `count` numbers them from 1. */
function live(tamper: (frame: JsonObject, count: number) => JsonObject) {
  let count = 0;
  let isLive = false;
  return {
    toClient(frame: JsonObject) {
      if (frame["type"] === "state_snapshot") isLive = frame["resume"] === "live";
      if (frame["type"] === "session_synced") {
        isLive = true;
        return frame;
      }
      if (!isLive || typeof frame["seq"] !== "number") return frame;
      count += 1;
      return tamper(frame, count);
    },
  };
}

/** Swaps each text with the following event, unless that ends the turn. */
function textFallsBehind() {
  let held: JsonObject | null = null;
  return {
    toClient(frame: JsonObject) {
      const text = held;
      if (text === null) {
        if (frame["type"] !== "text_delta") return frame;
        held = frame;
        return null;
      }
      held = null;
      if (typeof frame["seq"] !== "number" || /^turn_|^session_state$|^text_delta$/.test(String(frame["type"]))) return [text, frame];
      return [
        { ...frame, seq: text["seq"] ?? 0 },
        { ...text, seq: frame["seq"] },
      ];
    },
  };
}

function shifted(frame: JsonObject, by: number): JsonObject {
  return { ...frame, seq: Number(frame["seq"]) + by };
}

function ignoringForkField(field: string, name: string, rule: string): Mutant {
  return onRequest({ name, rule, about: `Ignores \`${field}\` of a fork.` }, (request) => {
    if (!request.path.endsWith("/fork")) return request;
    const body = changed(JSON.parse(String(request.body) || "{}"), { [field]: undefined });
    return { ...request, body: Buffer.from(JSON.stringify(body)) };
  });
}

/** Returns a server that omits a field of the running turn from its snapshots. */
function omittingTurnField(field: string, description: MutantDescription): Mutant {
  return onServerFrame(description, (frame) =>
    frame["type"] === "state_snapshot" && frame["activeTurn"]
      ? changed(frame, { activeTurn: changed(frame["activeTurn"] as typeof frame, { [field]: undefined }) })
      : frame,
  );
}
