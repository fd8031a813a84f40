import { expect, test } from "vitest";
import { readSpec } from "../spec/spec.ts";
import type { JsonObject } from "../trace/format.ts";
import type { Observed } from "./relay/recording.ts";
import { traceText } from "./trace-text.ts";

const spec = await readSpec();
const [sessionId, epoch] = [crypto.randomUUID(), crypto.randomUUID()];
const sent = (frame: JsonObject): Observed => ({ kind: "sent", on: "a", text: JSON.stringify(frame) });
const received = (frame: JsonObject): Observed => ({ kind: "received", on: "a", frame });

function steps(...frames: Observed[]): JsonObject[] {
  const opened: Observed = { kind: "opened", on: "a", path: "/ws", offer: [], isSse: false, subprotocol: "", headers: {}, token: null };
  const text = traceText(spec, [opened, ...frames], { trace: "A test.", covers: [], identities: new Map(), isPortable: true });
  return JSON.parse(`[${text.trim().split("\n").slice(2)}]`);
}

test("a cursor moves to an event that every server sends, and an epoch can be any text", () => {
  expect(
    steps(
      received({ type: "turn_complete", sessionId, seq: 7 }),
      received({ type: "session_state", sessionId, seq: 8 }),
      sent({ type: "join_session", sessionId, afterSeq: 8, ref: "1" }),
      received({ type: "state_snapshot", epoch, ref: "1" }),
    ),
  ).toMatchObject([{ receive: { seq: { as: "seq" } } }, { send: { afterSeq: "${seq}" } }, { receive: { epoch: { $is: "text" } } }]);
});

test("messages outside the core and changes of members are left out, with their replies", () => {
  const removal = sent({ type: "manage_members", action: "remove", userId: "ada", ref: "2" });
  expect(steps(sent({ type: "watch_sessions", ref: "1" }), received({ type: "ack", ref: "1" }), removal)).toEqual([]);
});

test("a UUID that a text repeats is one variable", () => {
  expect(steps(sent({ type: "run_turn", text: `${epoch} ${epoch}`, ref: "1" }))[1]).toMatchObject({ send: { text: "${own} ${own}" } });
});
