import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import type { Mutant } from "../mutant.ts";
import { changed, confusingIdentities, onBody, onClientFrame, onServerFrame, onSocket } from "../tamper.ts";

/** Returns a frame with its session changed. */
function withSession(frame: JsonObject, fields: JsonObject): JsonObject {
  return isObject(frame["session"]) ? changed(frame, { session: changed(frame["session"], fields) }) : frame;
}

function withoutField(agent: Json, field: string): Json {
  return isObject(agent) ? Object.fromEntries(Object.entries(agent).filter(([name]) => name !== field)) : agent;
}

/** Creates a mutant that removes a field from all events. */
function omitting(field: string, name: string, rule: string): Mutant {
  return onServerFrame({ name, rule, about: `Omits \`${field}\`.` }, ({ [field]: _, ...frame }) => [frame]);
}

/** Servers that violate the requirements for the activity, the queue, the settings and the names of sessions. */
export const ACTIVITY_MUTANTS: readonly Mutant[] = [
  onSocket({ name: "activity-from-now-on", rule: "WS-ACTIVITY-1", about: "Reports later changes only." }, () => {
    let isSynced = false;
    return {
      toClient(frame) {
        isSynced ||= frame["type"] === "activity_synced";
        return frame["type"] === "session_activity" && !isSynced ? null : frame;
      },
    };
  }),
  onServerFrame({ name: "activity-without-end", rule: "WS-ACTIVITY-2", about: "Reports every session as running." }, (frame) =>
    frame["type"] === "session_activity" && frame["activeTurn"] === null ? withSession(frame, { status: "running" }) : frame,
  ),
  onServerFrame({ name: "activity-without-requests", rule: "WS-ACTIVITY-3", about: "Omits what a session waits for." }, (frame) =>
    frame["type"] === "session_activity" ? changed(frame, { pendingRequests: [], pendingCount: 0 }) : frame,
  ),
  confusingIdentities(
    { name: "activity-of-others", rule: "WS-ACTIVITY-4", about: "Reports sessions of another tenant." },
    { stranger: "owner" },
  ),
  onServerFrame({ name: "queue-order-kept", rule: "WS-QUEUE-1", about: "Reports the old order of the queue." }, (frame) =>
    frame["type"] === "queue.updated" && Array.isArray(frame["order"]) ? changed(frame, { order: frame["order"].toReversed() }) : frame,
  ),
  onClientFrame({ name: "withdrawn-turn-runs", rule: "WS-QUEUE-2", about: "Keeps a withdrawn turn in the queue." }, (frame, wire) => {
    if (frame["type"] !== "withdraw_turn") return frame;
    wire.answer({ ...frame, type: "ack", messageType: "withdraw_turn" });
    return null;
  }),
  onServerFrame(
    { name: "not-queued-other-code", rule: "WS-QUEUE-3", about: "A turn that is not queued fails with the wrong code." },
    (frame) => (frame["code"] === "TURN_NOT_QUEUED" ? changed(frame, { code: "INVALID_STATE" }) : frame),
  ),
  onServerFrame({ name: "snapshot-without-queue", rule: "WS-QUEUE-4", about: "The snapshot omits the queued turns." }, (frame) =>
    frame["type"] === "state_snapshot" ? changed(frame, { queuedTurns: [] }) : frame,
  ),
  onServerFrame({ name: "settings-by-nobody", rule: "WS-AGENT-SETTINGS-1", about: "Omits who changed the settings." }, (frame) =>
    frame["type"] === "settings.updated" ? changed(frame, { userId: undefined }) : frame,
  ),
  onServerFrame(
    { name: "unknown-mode-other-code", rule: "WS-AGENT-SETTINGS-2", about: "An unknown mode fails with the wrong code." },
    (frame) =>
      frame["messageType"] === "set_mode" && frame["code"] === "INVALID_MESSAGE" ? changed(frame, { code: "INVALID_STATE" }) : frame,
  ),
  onClientFrame(
    { name: "first-settings-ignored", rule: "WS-AGENT-SETTINGS-3", about: "Ignores the settings of a new session." },
    (frame) => (frame["type"] === "create_session" ? changed(frame, { settings: undefined }) : frame),
  ),
  onServerFrame({ name: "default-name-kept", rule: "WS-NAME-1", about: "Does not name sessions after their first prompt." }, (frame) =>
    frame["type"] === "session_list" && Array.isArray(frame["sessions"])
      ? changed(frame, {
          sessions: frame["sessions"].map((session) => (isObject(session) ? { ...session, name: "New session" } : session)),
        })
      : frame,
  ),
  onClientFrame({ name: "query-ignored", rule: "WS-NAME-2", about: "Lists all sessions, whatever was searched." }, (frame) =>
    frame["type"] === "list_sessions" ? changed(frame, { query: undefined }) : frame,
  ),
  onBody(
    { name: "activity-list-empty", rule: "REST-ACTIVITY-1", about: "Lists no sessions at work." },
    /^\w+ \/api\/v1\/activity\b/,
    (body) => ({
      ...body,
      items: [],
    }),
  ),
  onBody({ name: "queue-list-reversed", rule: "REST-QUEUE-1", about: "Lists the last queued turn first." }, /\/queue$/, (body) =>
    Array.isArray(body["items"]) ? { ...body, items: body["items"].toReversed() } : body,
  ),
  onBody(
    { name: "offer-without-options", rule: "REST-AGENT-SETTINGS-2", about: "Omits the options that an agent offers." },
    /\/agents\/[^/]+\/settings$/,
    (body) => ({ ...body, options: [] }),
  ),
  onBody({ name: "sandbox-not-reported", rule: "REST-AGENT-SANDBOX-1", about: "Omits the state of sandboxes." }, /\/agents$/, (body) =>
    Array.isArray(body["items"]) ? { ...body, items: body["items"].map((agent) => withoutField(agent, "sandbox")) } : body,
  ),
  onBody(
    { name: "metering-not-reported", rule: "REST-AGENT-SANDBOX-2", about: "Omits whether agents are metered." },
    /\/agents$/,
    (body) =>
      Array.isArray(body["items"]) ? { ...body, items: body["items"].map((agent) => withoutField(agent, "meteredByProxy")) } : body,
  ),
  onBody(
    { name: "settings-without-modes", rule: "REST-AGENT-SETTINGS-1", about: "Omits the modes." },
    /\/sessions\/[^/]+\/settings$/,
    (body) => ({
      ...body,
      modes: null,
    }),
  ),
  omitting("emptyReason", "empty-turn-unmarked", "WS-EMPTY-1"),
  omitting("untakenGuidance", "untaken-guidance-unmarked", "WS-GUIDANCE-1"),
  omitting("background", "background-unmarked", "WS-BACKGROUND-1"),
  onBody({ name: "failure-forgotten", rule: "REST-FAILURE-1", about: "Omits the failure of a session." }, /\/sessions\/[^/]+$/, (body) => {
    const { failure: _, ...rest } = body;
    return rest;
  }),
  onBody({ name: "prompts-without-author", rule: "REST-AUTHOR-1", about: "Omits `writtenBy`." }, /\/messages$/, (body) => ({
    ...body,
    items: [body["items"] ?? []].flat().map((message) => withoutField(message, "writtenBy")),
  })),
];
