import { CORE_MESSAGES } from "../../spec/core/profile.ts";
import type { Json, JsonObject } from "../trace/format.ts";
import { isObject, objectMembers } from "../trace/match.ts";
import { jsonOrText } from "../wire/body.ts";
import type { Observed } from "./relay/recording.ts";

/*
 * Reduces a recording to what every server must repeat. The monitors still check the frames and fields that are left out: their shape,
 * `seq`, the states, and that the chunks add up to the final text.
 */

const TURN = ["sessionId", "turnId", "seq"];
/** Events that are kept, with the rule that demands them, and their fields besides `type` and `ref`, at any depth. */
const KEPT: Readonly<Record<string, readonly [rule: string, ...fields: string[]]>> = {
  authenticated: ["WS-AUTH-1"],
  ack: ["WS-REPLY-1", "messageType"],
  error: ["WS-ERROR-1", "code"],
  pong: ["WS-PING-1"],
  session_created: ["WS-SESSION-1", "session", "id", "agentType", "archived"],
  session_updated: ["WS-SESSION-5", "session", "id", "name"],
  session_archived: ["WS-SESSION-6", "session", "id", "archived"],
  session_unarchived: ["WS-SESSION-6", "session", "id", "archived"],
  session_deleted: ["WS-SESSION-7", "sessionId"],
  state_snapshot: ["WS-JOIN-1", "session", "id", "epoch", "resume"],
  history: ["WS-HISTORY-1", "messages", "role", "text"],
  turn_started: ["WS-TURN-2", ...TURN, "clientTurnId"],
  turn_complete: ["WS-TURN-11", ...TURN, "finalText", "stopReason"],
  turn_stopped: ["WS-STOP-TURN-1", ...TURN],
  turn_error: ["WS-AGENT-1", ...TURN, "code"],
  steered: ["WS-STEER-1", ...TURN, "content"],
  "thinking.complete": ["WS-AGENT-2", ...TURN, "text"],
  tool_call: ["WS-AGENT-3", ...TURN, "toolCallId", "input", "command"],
  tool_result: ["WS-AGENT-3", ...TURN, "toolCallId"],
  tool_error: ["WS-AGENT-3", ...TURN, "toolCallId"],
  permission_requested: ["WS-ASK-1", ...TURN, "requestId", "options", "optionId", "kind"],
  approval_resolved: ["WS-ASK-1", ...TURN, "requestId", "approved"],
  question_requested: ["WS-ASK-1", ...TURN, "requestId", "question"],
  question_answered: ["WS-ASK-1", ...TURN, "requestId", "dismissed"],
};
/** A cursor beyond the end of every log. */
const PAST_THE_END = 1_000_000_000;

/** Returns the messages of the core on `/ws`, their replies, and the main events of turns. */
export function portableObservations(observed: readonly Observed[]): Observed[] {
  const sockets = new Set(observed.flatMap((one) => (one.kind === "opened" && one.path.split("?")[0] === "/ws" ? [one.on] : [])));
  /** Types of the kept messages, by connection and `ref`. */
  const sent = new Map<string, Json | undefined>();
  const epochs = new Set<Json | undefined>();
  /** The kept durable events of all sessions. The position here replaces `seq`, so that each becomes its own variable. */
  const log: JsonObject[] = [];
  const positionOf = (sessionId?: Json, seq?: Json) =>
    log.findLastIndex((event) => event["sessionId"] === sessionId && Number(event["seq"]) <= Number(seq)) + 1;

  const message = (on: string, whole: JsonObject): JsonObject | null => {
    if (!isPortable(whole)) return null;
    const { type, ref, sessionId, afterSeq, epoch } = whole;
    sent.set(`${on} ${ref}`, type);
    const fields = ["type", "ref", "optionId", "answers", ...(CORE_MESSAGES[String(type)] ?? [])];
    const kept = Object.fromEntries(Object.entries(whole).filter(([name]) => fields.includes(name) && name !== "epoch"));
    if (afterSeq === undefined) return kept;
    const replies = observed.flatMap((one) => (one.kind === "received" && one.on === on ? [objectMembers(one.frame)] : []));
    const isReset = replies.some((reply) => reply["ref"] === ref && reply["resume"] === "reset");
    // Another server may lack the event that the cursor names.
    return {
      ...kept,
      afterSeq: isReset ? PAST_THE_END : positionOf(sessionId, afterSeq),
      ...(epoch && epochs.has(epoch) ? { epoch } : {}),
    };
  };

  const event = (on: string, whole: JsonObject): JsonObject | null => {
    const { type, ref, sessionId, seq } = whole;
    const [rule, ...fields] = KEPT[String(type)] ?? [];
    const answered = sent.get(`${on} ${ref}`);
    if (answered === "run_turn") fields.push("turnId", ...(whole["duplicate"] ? ["duplicate"] : []));
    const kept = objectMembers(pruned(whole, ["type", "ref", ...fields]));
    if (answered === "join_session") epochs.add(kept["epoch"]);
    if (answered !== undefined || type === "authenticated") return kept;
    if (rule === undefined || seq === undefined) return null;
    if (!log.some((one) => one["sessionId"] === sessionId && one["seq"] === seq)) log.push(whole);
    return { ...kept, seq: positionOf(sessionId, seq) };
  };

  return observed.flatMap((one): Observed[] => {
    if (!("on" in one) || !sockets.has(one.on) || one.kind === "sentBinary") return [];
    if (one.kind === "sent") {
      const kept = message(one.on, objectMembers(jsonOrText(Buffer.from(one.text))));
      return kept === null ? [] : [{ ...one, text: JSON.stringify(kept) }];
    }
    if (one.kind !== "received") return [one];
    const frame = event(one.on, objectMembers(one.frame));
    return frame === null ? [] : [{ ...one, frame }];
  });
}

/** Lets a step pass over all frames but its own, and names its rule. */
export function portableStep(step: JsonObject): JsonObject {
  const { open, receive } = step;
  if (isObject(open)) return { ...step, rule: "offer" in open ? "WS-VERSION-1" : "WS-AUTH-1" };
  if (!isObject(receive)) return step;
  const keys = "ref" in receive ? ["ref"] : ["type", "sessionId", "turnId"];
  const from = Object.fromEntries(Object.entries(receive).filter(([name, value]) => keys.includes(name) && typeof value === "string"));
  return { ...step, from, rule: receive["duplicate"] ? "WS-TURN-3" : (KEPT[String(receive["type"])]?.[0] ?? "WS-REPLY-1") };
}

/** Later pages depend on the data of a server, and changes of members would outlast a check. */
function isPortable({ type, ref, cursor, beforeSeq, action = "list" }: JsonObject): boolean {
  return Object.hasOwn(CORE_MESSAGES, String(type)) && typeof ref === "string" && !cursor && !beforeSeq && action === "list";
}

function pruned(value: Json, fields: readonly string[]): Json {
  if (Array.isArray(value)) return value.map((one) => pruned(one, fields));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).flatMap(([name, one]) => (fields.includes(name) ? [[name, pruned(one, fields)]] : [])));
}
