import type { DurableEventBody } from "../../../../../generated/gateway/serializers.ts";
import { limitEvent, limitTurnText } from "../../../../sessions/state/limit-event.ts";
import { NO_USAGE, SYSTEM_USER } from "../../../../sessions/state/session-state.ts";
import { derivedId } from "../../derived-id.ts";
import type { Message } from "./conversation.ts";

/** Pieces of an answer that fit into an event, without splitting a character. */
const DELTA = /[\s\S]{1,32768}/gu;

/** An event with its time in Unix milliseconds. */
export type TimedEvent = readonly [event: DurableEventBody, ts: number];

/**
 * Converts messages to the turns of a session. Joins consecutive messages of one side. Times never decrease. Pure.
 *
 * @param start time of messages that have none, and before which there is none
 * @returns `isShortened` if a prompt exceeds the size of an event
 */
export function conversationEvents(
  messages: readonly Message[],
  { sessionId, userId, start }: { sessionId: string; userId: string; start: number },
): { events: TimedEvent[]; isShortened: boolean } {
  const events: TimedEvent[] = [];
  let [ts, isShortened] = [start, false];
  for (const [index, { prompt, answer }] of turnsOf(messages).entries()) {
    const turnId = derivedId(sessionId, index);
    ts = Math.max(ts, (prompt[0] ?? answer[0])?.time ?? ts);
    const author = prompt.length > 0 ? { userId } : { userId: SYSTEM_USER, startedBy: "agent" as const };
    const started = { type: "turn_started", turnId, text: joined(prompt), ...author } as const;
    const limited = limitEvent(started);
    isShortened ||= limited !== started;
    events.push([limited, ts]);
    ts = answer.reduce((latest, { time }) => Math.max(latest, time ?? 0), ts);
    const whole = joined(answer);
    for (const text of whole.match(DELTA) ?? []) events.push([{ type: "text_delta", turnId, text }, ts]);
    if (answer.length === 0) events.push([{ type: "turn_stopped", turnId, partialText: "", usage: NO_USAGE }, ts]);
    else events.push([{ type: "turn_complete", turnId, finalText: limitTurnText(whole), stopReason: "end_turn", usage: NO_USAGE }, ts]);
  }
  return { events, isShortened };
}

function turnsOf(messages: readonly Message[]): { prompt: Message[]; answer: Message[] }[] {
  const turns: { prompt: Message[]; answer: Message[] }[] = [];
  for (const message of messages) {
    // An empty prompt still begins a turn: it was an image or a file.
    if (message.side === "agent" && message.text.trim() === "") continue;
    let turn = turns.at(-1);
    if (turn === undefined || (message.side === "user" && turn.answer.length > 0)) {
      turn = { prompt: [], answer: [] };
      turns.push(turn);
    }
    (message.side === "user" ? turn.prompt : turn.answer).push(message);
  }
  return turns;
}

function joined(messages: readonly Message[]): string {
  const texts = messages.map(({ text }) => text).filter((text) => text !== "");
  return texts.length === 0 && messages.length > 0 ? "(attachment)" : texts.join("\n\n");
}
