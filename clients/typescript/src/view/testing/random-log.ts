import * as fc from "fast-check";
import type { DurableEvent } from "../../generated/types.ts";
import { type EventBody, logOf } from "./log-of.ts";

const word = fc.constantFrom("a", "b", "\n\nc", "");
const toolCallId = fc.constantFrom("call-1", "call-2", "call-3");
const terminalId = fc.constantFrom("terminal-1", "terminal-2");
const requestId = fc.constantFrom("request-1", "request-2");
const content = fc.array(
  fc.oneof(
    fc.record({ type: fc.constant("text" as const), text: word }),
    fc.record({ type: fc.constant("terminal" as const), terminalId }),
    fc.record({ type: fc.constant("diff" as const), path: word, oldText: fc.constant(null), newText: word }),
  ),
  { maxLength: 2 },
);
const cost = fc.record({ amount: fc.constantFrom("0.1", "1.25", "3"), currency: fc.constantFrom("EUR", "USD") });
const usage = fc.record({ inputTokens: fc.nat(9), outputTokens: fc.nat(9), cost }, { requiredKeys: ["inputTokens", "outputTokens"] });
const optional = { requiredKeys: [] };

function event<Type extends DurableEvent["type"]>(
  type: Type,
  fields: Record<string, fc.Arbitrary<unknown>> = {},
  more = {},
): fc.Arbitrary<EventBody> {
  return fc
    .tuple(fc.record(fields), fc.record(more, optional))
    .map(([given, maybe]) => ({ type, ...given, ...maybe }) as unknown as EventBody);
}

/** An event during a turn. Most sequences are none that an agent would produce. */
const duringTurn = fc.oneof(
  { weight: 5, arbitrary: event("text_delta", { text: word }, { messageId: fc.constantFrom("m1", "m2") }) },
  event("text_delta", { text: word, media: fc.constant({ mimeType: "image/png", data: "" }) }),
  event("subagent.text", { parentToolCallId: toolCallId, kind: fc.constantFrom("message", "thought"), text: word }),
  event("thinking.start"),
  { weight: 3, arbitrary: event("thinking.progress", { text: word }) },
  event("thinking.complete", { text: word }),
  event("tool_call_start", { toolCallId, toolName: word }, { title: word, kind: fc.constantFrom("read", "execute") }),
  event("tool_call_delta", { toolCallId, delta: word }),
  event("tool_call", { toolCallId, toolName: word, input: word }),
  event(
    "tool_call_update",
    { toolCallId },
    { title: word, status: fc.constantFrom("pending", "in_progress"), input: word, content, output: word },
  ),
  event("tool_result", { toolCallId, output: word }, { content, durationMs: fc.nat(9) }),
  event("tool_error", { toolCallId, message: word }, { interrupted: fc.constant(true) }),
  { weight: 3, arbitrary: event("terminal.stream", { terminalId, stream: fc.constant("stdout"), data: word }) },
  event("terminal.complete", { terminalId }, { exitCode: fc.nat(1), signal: fc.constant("SIGKILL") }),
  event("permission_requested", { requestId, title: word, options: fc.constant([]) }, { toolCallId, toolName: word, content }),
  event("question_requested", { requestId, question: word }),
  event("approval_resolved", { requestId, approved: fc.boolean(), userId: word }),
  event("question_answered", { requestId, dismissed: fc.boolean(), userId: word }),
  event("steered", { content: word, userId: word }),
  event("plan.updated", { entries: fc.constant([]) }),
  event(
    "usage.updated",
    { inputTokens: fc.nat(9), outputTokens: fc.nat(9) },
    { cost, creditsSpent: fc.constant("1"), context: fc.record({ used: fc.nat(9), size: fc.constant(9) }) },
  ),
  event("file_changed", { path: word, iteration: fc.nat(9), change: fc.constantFrom("created", "modified", "deleted") }),
  event("commands.updated", { commands: fc.constant([]) }),
  event("settings.updated", { modes: fc.constant(null), options: fc.constant([]) }, { userId: word }),
);

const turn = fc
  .tuple(
    event("turn_started", { text: word, userId: word }),
    fc.array(duringTurn, { maxLength: 25 }),
    fc.oneof(
      event("turn_complete", { finalText: word, stopReason: fc.constant("end_turn"), usage }),
      event("turn_stopped", { partialText: word, usage }),
      event("turn_error", { code: fc.constant("AGENT_FAILED"), message: word, retryable: fc.boolean() }),
    ),
    event("session_state", { status: fc.constantFrom("ready", "inactive"), previous: fc.constant("running") }),
  )
  .map(([start, events, end, state]) => [start, ...events, end, state]);

/** A log of a few turns. The last one may be running. */
export const randomLog: fc.Arbitrary<DurableEvent[]> = fc
  .tuple(fc.array(turn, { minLength: 1, maxLength: 4 }), fc.nat(10))
  .map(([turns, cut]) => {
    const bodies = turns.flatMap((events, index) => events.map((body) => ({ ...body, turnId: `turn-${index}` })));
    return logOf(...bodies.slice(0, Math.max(1, bodies.length - cut)));
  });

/** A log in which users start conversations, rewind turns, restore files, and continue. Its costs have one currency, since totals only include the first. */
export const rewoundLog: fc.Arbitrary<DurableEvent[]> = fc
  .array(fc.tuple(randomLog, fc.nat()), { minLength: 2, maxLength: 3 })
  .map((parts) => {
    const log: DurableEvent[] = [];
    for (const [index, [events, choice]] of parts.entries()) {
      const text = JSON.stringify(events).replaceAll('"USD"', '"EUR"').replaceAll('"turn-', `"turn-${index}-`);
      log.push(...(JSON.parse(text) as DurableEvent[]));
      const starts = log.flatMap((event, at) => (event.type === "turn_started" ? [{ fromTurnId: event.turnId, afterSeq: at }] : []));
      const rewind = {
        type: "session_rewound" as const,
        userId: "a",
        ...(starts[choice % starts.length] ?? { fromTurnId: "", afterSeq: 0 }),
      };
      const restored = {
        type: "file_restored" as const,
        path: "a",
        iteration: 1,
        size: 0,
        hash: "",
        change: "modified" as const,
        userId: "a",
      };
      if (choice % 3 > 0) log.push(...logOf({ type: "conversation.started", agentType: "echo", userId: "a" }));
      if (choice % 3 < 2) log.push(...logOf(rewind, restored));
    }
    return log.map((event, index) => ({ ...event, seq: index + 1, ts: (index + 1) * 10 }));
  });
