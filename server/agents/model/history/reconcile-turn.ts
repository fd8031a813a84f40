import type { ModelMessage } from "ai";
import type { ConversationEvent } from "../../runtime/agent-runtime.ts";
import { resultMessages } from "../model-messages.ts";
import { type FileReader, loggedResult } from "./transcript.ts";
import type { TurnRecord } from "./turn-records.ts";

/** Length of the prefix by which errors are compared, because the log shortens long ones. */
const COMPARED_ERROR_UNITS = 100;

/** The parts of a turn, in their order in the conversation. */
export interface ReconciledTurn {
  /** Number of records that the log confirms. */
  readonly records: number;
  /** Events that `results` converts. */
  readonly outcomes: readonly ConversationEvent[];
  /** Returns the results of the last confirmed answer, if its records lack them. */
  readonly results: (read: FileReader) => ModelMessage[];
  /** Events that the confirmed records do not cover. */
  readonly events: readonly ConversationEvent[];
}

/**
 * Compares the transcript of a turn with its events, which decide what has happened. The log has more if the turn was interrupted in the
 * middle of an answer, and less if the session was forked in the middle of the turn. Pure.
 */
export function reconcileTurn(records: readonly TurnRecord[], events: readonly ConversationEvent[]): ReconciledTurn {
  const guidance = events.filter(({ type }) => type === "steered");
  /** @param from index of the first event that the records do not cover, apart from guidance that the model has not read */
  const confirm = (count: number, from: number): ReconciledTurn => {
    const unread = new Set(guidance.slice(guidanceIn(records.slice(0, count))));
    const rest = events.filter((event, index) => (event.type === "steered" ? unread.has(event) : index >= from));
    return { records: count, outcomes: [], results: () => [], events: rest };
  };
  if (records.at(-1)?.type === "end" && events.at(-1)?.type === "turn_complete") return confirm(records.length, events.length);

  const called = new Set(events.flatMap((event) => (event.type === "tool_call" ? [event.toolCallId] : [])));
  const last = records.findLastIndex((record) => record.type === "answer" && record.calls.some(({ id }) => called.has(id)));
  const answer = records[last];
  const calls = answer?.type === "answer" ? answer.calls : [];
  const isOfCalls = (event: ConversationEvent) => "toolCallId" in event && calls.some(({ id }) => id === event.toolCallId);
  const from = events.findLastIndex((event) => event.type === "turn_started" || isOfCalls(event)) + 1;
  const outcomes = events.filter(isOfCalls).filter((event) => event.type === "tool_result" || event.type === "tool_error");
  const outcomeOf = (id: string) => outcomes.find(({ toolCallId }) => toolCallId === id);
  const stored = resultTexts(records[last + 1]);
  if (!calls.every(({ id }, index) => isSameOutcome(outcomeOf(id), stored[index]))) {
    const results = (read: FileReader) =>
      resultMessages(
        calls.map(({ id, providerId, name }) => ({ call: { id: providerId, name }, result: loggedResult(outcomeOf(id), read) })),
      );
    return { ...confirm(last + 1, from), outcomes, results };
  }

  let count = calls.length === 0 ? 1 : last + 2;
  while (records[count]?.type === "guidance" && guidanceIn(records.slice(0, count)) < guidance.length) count++;
  while (records[count]?.type === "compaction") count++;
  return confirm(count, from);
}

function resultTexts(record: TurnRecord | undefined): string[] {
  const [message] = record?.type === "results" ? record.messages : [];
  if (message?.role !== "tool") return [];
  return message.content.map((part) => (part.type === "tool-result" && "value" in part.output ? String(part.output.value) : ""));
}

/** A fork ends the calls that are open at its last event with errors, while the transcript has their later results. */
function isSameOutcome(event: ConversationEvent | undefined, stored: string | undefined): boolean {
  if (event === undefined || stored === undefined) return false;
  return event.type !== "tool_error" || stored.startsWith(event.message.slice(0, COMPARED_ERROR_UNITS));
}

function guidanceIn(records: readonly TurnRecord[]): number {
  return records.filter(({ type }) => type === "guidance").length;
}
