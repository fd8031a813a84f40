import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { LIVE_SESSION_STATUS } from "../../../generated/gateway/state-machines.ts";
import { checkEnds } from "../testing/check-ends.ts";
import { accepted, activate, checkMoves, complete, flooding, play, settings, TURN_ENDS, use } from "../testing/machine-inputs.ts";
import { trackTurn } from "./open-turn.ts";
import type { Input } from "./session-machine.ts";
import { endForkedTurn, recover } from "./session-recovery.ts";
import { type Effect, initialState } from "./session-state.ts";

/** Checks that the agent is started as often as the status becomes `activating`. */
function checkStarts(events: readonly DurableEventBody[], effects: readonly Effect[]): void {
  const starts = events.filter((event) => event.type === "session_state" && event.status === "activating");
  const numbers = effects.flatMap((effect) => (effect.kind === "activate" ? [effect.activation] : []));
  expect(numbers).toEqual(starts.map((_, index) => index + 1));
}

const ids = fc.constantFrom("t1", "t2", "t3", "t4", "t5");
const requestIds = fc.constantFrom("r1", "r2", "r3");
const workIds = fc.constantFrom("w1", "w2", "w3");
const work: fc.Arbitrary<DurableEventBody & { turnId: string }> = fc.oneof(
  fc.record({ type: fc.constant("tool_call_start" as const), turnId: ids, toolCallId: workIds, toolName: fc.constant("read") }),
  fc.record({ type: fc.constant("tool_result" as const), turnId: ids, toolCallId: workIds, output: fc.constant(null) }),
  fc.record({ type: fc.constant("tool_error" as const), turnId: ids, toolCallId: workIds, message: fc.string() }),
  fc.record({
    type: fc.constant("terminal.stream" as const),
    turnId: ids,
    terminalId: workIds,
    stream: fc.constant("stdout" as const),
    data: fc.string(),
  }),
  fc.record({ type: fc.constant("terminal.complete" as const), turnId: ids, terminalId: workIds }),
  fc.record({ type: fc.constant("thinking.start" as const), turnId: ids }),
  fc.record({ type: fc.constant("thinking.progress" as const), turnId: ids, text: fc.string() }),
  fc.record({ type: fc.constant("thinking.complete" as const), turnId: ids, text: fc.string() }),
);
const failure = fc.constantFrom({ code: "AGENT_FAILED", message: "It crashed." } as const, null);
const inputs: fc.Arbitrary<Input> = fc.oneof(
  fc.record({ kind: fc.constant("activated" as const) }),
  fc.record({ kind: fc.constant("activation_failed" as const), code: fc.constant("AGENT_UNAVAILABLE" as const), message: fc.string() }),
  fc.record({
    kind: fc.constant("update" as const),
    event: fc.record({ type: fc.constant("text_delta" as const), turnId: ids, text: fc.string() }),
  }),
  work.map(use),
  fc
    .tuple(ids, requestIds)
    .map(
      ([turnId, requestId]): Input => ({ kind: "ask", turnId, request: { type: "question_requested", turnId, requestId, question: "?" } }),
    ),
  fc.record({
    kind: fc.constant("answer" as const),
    requestId: requestIds,
    answer: fc.record({ dismissed: fc.boolean() }),
    userId: fc.constant("bob"),
  }),
  fc.record({ kind: fc.constant("steer" as const), content: fc.string(), userId: fc.constant("bob") }),
  fc.record({ kind: fc.constant("stop" as const), userId: fc.constant("bob") }),
  fc.record({ kind: fc.constant("withdraw" as const), turnId: ids, userId: fc.constant("bob") }),
  fc.record({
    kind: fc.constant("change_turn" as const),
    turnId: ids,
    change: fc.record({ text: fc.string(), position: fc.integer({ min: 1, max: 9 }) }, { requiredKeys: [] }),
    userId: fc.constant("bob"),
  }),
  fc.record({ kind: fc.constant("stop_timed_out" as const), turnId: ids }),
  fc.record({ kind: fc.constant("finished" as const), turnId: ids, outcome: fc.constantFrom(complete, { kind: "cancelled" as const }) }),
  fc.record({ kind: fc.constant("failed" as const), turnId: ids, code: fc.constant("UPSTREAM_TIMEOUT" as const), message: fc.string() }),
  fc.uuid().map((turnId): Input => ({ kind: "unprompted_activity", turnId })),
  fc.constant(flooding),
  fc.record({ kind: fc.constant("agent_exited" as const), failure }),
  fc.record({ kind: fc.constant("idle" as const) }),
  fc.constant(activate),
  fc.constantFrom("ask", "auto").map((modeId): Input => ({ kind: "settings", settings: settings(modeId) })),
  fc.constantFrom("a", "b").map((name): Input => ({ kind: "commands", commands: [{ name, description: "" }] })),
);

test("for every prefix of a log, recovering and forking it end all unfinished steps", async () => {
  const script = fc.array(fc.oneof({ weight: 1, arbitrary: fc.constant(null) }, { weight: 6, arbitrary: inputs }), { maxLength: 60 });
  await fc.assert(
    fc.property(script, fc.nat(), (steps, place) => {
      let number = 0;
      const all = play(steps.map((input) => input ?? accepted(`t${++number}`, number))).events;
      const events = all.slice(0, place % (all.length + 1));
      const status = events.findLast((event) => event.type === "session_state")?.status ?? "inactive";
      const open = events.reduce(trackTurn, null);
      for (const end of [recover, endForkedTurn]) checkEnds([...events, ...end(initialState(status), open).events]);
    }),
    { numRuns: 500 },
  );
});

test("for any sequence of inputs, the status changes as the spec allows, and turns start and end exactly once without overlapping", async () => {
  const script = fc.array(
    fc.oneof({ weight: 1, arbitrary: fc.boolean().map((interrupts) => ({ interrupts })) }, { weight: 4, arbitrary: inputs }),
    {
      maxLength: 80,
    },
  );
  await fc.assert(
    fc.property(script, fc.constantFrom("archived" as const, "deleted" as const, "shutdown" as const), (steps, reason) => {
      let number = 0;
      const fed = steps.map((input): Input => {
        if (!("interrupts" in input)) return input;
        number++;
        return accepted(`t${number}`, input.interrupts ? number - 1000 : number, input.interrupts);
      });
      const { state, events, effects } = play([...fed, { kind: "close", reason }, { kind: "agent_exited", failure: null }]);
      checkMoves("inactive", events);
      checkStarts(events, effects);
      checkEnds(events);
      let open: string | null = null;
      const seen = new Set<string>();
      for (const event of events) {
        if (event.type === "turn_started") {
          expect(open).toBeNull();
          expect(seen).not.toContain(event.turnId);
          open = event.turnId;
          seen.add(event.turnId);
        } else if (TURN_ENDS.has(event.type)) {
          expect("turnId" in event && event.turnId).toBe(open);
          open = null;
        } else if ("turnId" in event) {
          // No event of a turn precedes its start or follows its end.
          expect(event.type === "steered" || event.turnId === open || !seen.has(String(event.turnId))).toBe(true);
        }
      }
      expect(open).toBeNull();
      expect(state.active).toBeNull();
      expect(state.requests.size).toBe(0);
      expect(LIVE_SESSION_STATUS.has(state.status)).toBe(false);
      const own = events.filter((event) => event.type === "turn_started" && event.startedBy === "agent").length;
      expect(seen.size - own + state.queue.length + state.withdrawn.length).toBe(
        number + effects.filter(({ kind }) => kind === "record").length,
      );
    }),
    { numRuns: 2000 },
  );
});
