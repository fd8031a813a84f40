import { createHash } from "node:crypto";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../../../generated/gateway/serializers.ts";
import type { Media, ToolContent } from "../../../../../generated/gateway/types.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { isDeeper } from "../../../../core/util/objects.ts";
import { inOneLine } from "../../../../core/util/text.ts";
import { limitEvent, limitTurnText } from "../../../../sessions/state/limit-event.ts";
import { NO_USAGE, SYSTEM_USER } from "../../../../sessions/state/session-state.ts";
import { derivedId } from "../../derived-id.ts";
import { type FilePart, isBlank, joinedText, type Message, OMITTED, type OmitParts, type Part, type ToolPart } from "./conversation.ts";

/** Pieces of a text that fit into an event, without splitting a character. */
const DELTA = /[\s\S]{1,32768}/gu;
/** Maximum length of the name and the title of a tool call. */
const LABEL_LENGTH = 200;

/** An event with its time in Unix milliseconds. */
export type TimedEvent = readonly [event: DurableEventBody, ts: number];

export interface EventOptions {
  readonly sessionId: string;
  readonly userId: string;
  /** Prefix of the IDs of tool calls, for a session that has imported calls already. */
  readonly callPrefix?: string;
  /** Time of messages that have none, and before which there is none. */
  readonly start: number;
  readonly mediaOf: (file: FilePart) => Media;
  readonly omit: OmitParts;
}

interface Turn {
  readonly prompt: Message[];
  readonly answer: Message[];
}

/** Converts messages to the turns of a session. Joins consecutive messages of one side. Times never decrease. Pure. */
export function conversationEvents(messages: readonly Message[], options: EventOptions): TimedEvent[] {
  const writer = new EventWriter(options);
  for (const [index, turn] of turnsOf(messages).entries()) writer.turn(derivedId(options.sessionId, index), turn);
  return writer.events;
}

function turnsOf(messages: readonly Message[]): Turn[] {
  const turns: Turn[] = [];
  for (const message of messages) {
    if (message.side === "agent" && !message.isStopped && message.parts.every(isBlank)) continue;
    let turn = turns.at(-1);
    if (turn === undefined || (message.side === "user" && turn.answer.length > 0)) {
      turn = { prompt: [], answer: [] };
      turns.push(turn);
    }
    (message.side === "user" ? turn.prompt : turn.answer).push(message);
  }
  return turns;
}

class EventWriter {
  readonly events: TimedEvent[] = [];
  readonly #options: EventOptions;
  /** Latest version of each document. */
  readonly #iterations = new Map<string, number>();
  #ts: number;
  #calls = 0;
  /** Text of the open turn's answer. */
  #answer = "";

  constructor(options: EventOptions) {
    this.#options = options;
    this.#ts = options.start;
  }

  turn(turnId: string, { prompt, answer }: Turn): void {
    const { userId, mediaOf } = this.#options;
    const parts = prompt.flatMap((message) => message.parts);
    const attachments = parts.filter((part) => part.type === "file").map(mediaOf);
    const author = prompt.length > 0 ? { userId } : { userId: SYSTEM_USER, startedBy: "agent" as const };
    const text = joinedText(parts) || (prompt.length > 0 ? "(attachment)" : "");
    this.#answer = "";
    this.#advance((prompt[0] ?? answer[0])?.time);
    this.#addLimited({ type: "turn_started", turnId, text, ...author, ...(attachments.length > 0 && { attachments }) });
    for (const message of answer) {
      this.#advance(message.time);
      for (const part of message.parts) if (!isBlank(part)) this.#part(turnId, part);
    }
    for (const [path, written] of [...prompt, ...answer].flatMap(({ documents = [] }) => documents)) this.#version(turnId, path, written);
    const whole = limitTurnText(this.#answer);
    if (answer.length === 0 || answer.at(-1)?.isStopped) this.#add({ type: "turn_stopped", turnId, partialText: whole, usage: NO_USAGE });
    else this.#add({ type: "turn_complete", turnId, finalText: whole, stopReason: "end_turn", usage: NO_USAGE });
  }

  #part(turnId: string, part: Part): void {
    if (part.type === "tool") this.#toolCall(turnId, part);
    else if (part.type === "reasoning") {
      this.#add({ type: "thinking.start", turnId });
      this.#addLimited({ type: "thinking.complete", turnId, text: part.text });
    } else if (part.type === "text") {
      for (const text of this.#paragraph(part.text).match(DELTA) ?? []) this.#add({ type: "text_delta", turnId, text });
    } else if (part.type === "file") {
      const { text, media } = this.#shown(part);
      this.#add({ type: "text_delta", turnId, text: this.#paragraph(text), media });
    }
  }

  #toolCall(
    turnId: string,
    { name, title, kind, input = null, paths = [], steps = [], result }: ToolPart,
    parent?: { parentToolCallId: string },
  ): void {
    const call = { turnId, toolCallId: `${this.#options.callPrefix ?? "imported"}-${++this.#calls}` };
    const toolName = labelOf(name) || "tool";
    const locations = paths.map((path) => ({ path }));
    const isTooDeep = isDeeper(input, LIMITS.jsonDepth);
    if (isTooDeep) this.#options.omit("inputs of tools that are nested too deeply");
    this.#add({ type: "tool_call_start", ...call, ...parent, toolName, ...(title && { title: labelOf(title) }), ...(kind && { kind }) });
    this.#addLimited({ type: "tool_call", ...call, toolName, input: isTooDeep ? null : input, ...(locations.length > 0 && { locations }) });
    for (const step of steps) if (!isBlank(step)) this.#subagentPart(turnId, step, call.toolCallId);
    if (result === undefined) {
      this.#add({ type: "tool_error", ...call, message: "The imported conversation has no result of this call.", interrupted: true });
      return;
    }
    const { text, isError, diffs = [], files = [], time } = result;
    const content: ToolContent[] = [
      ...(text === "" || (isError && text.length <= LIMITS.errorMessageLength) ? [] : [{ type: "text" as const, text }]),
      ...diffs.map((diff) => ({ type: "diff" as const, ...diff })),
      ...files.map((file) => ({ type: "text" as const, ...this.#shown(file) })),
    ];
    this.#advance(time);
    if (isError) {
      if (content.length > 0) this.#addLimited({ type: "tool_call_update", ...call, content });
      this.#add({ type: "tool_error", ...call, message: truncate(text, LIMITS.errorMessageLength) || "The tool call failed." });
    } else this.#addLimited({ type: "tool_result", ...call, output: text, ...(diffs.length + files.length > 0 && { content }) });
  }

  /** Records a version of a document, from which forks and rewinds restore it. */
  #version(turnId: string, path: string, text: string): void {
    const iteration = (this.#iterations.get(path) ?? 0) + 1;
    const content = { size: Buffer.byteLength(text), hash: createHash("sha256").update(text).digest("hex") };
    const change = iteration === 1 ? ({ change: "created", earlier: "absent" } as const) : ({ change: "modified" } as const);
    this.#iterations.set(path, iteration);
    this.#add({ type: "file_changed", turnId, path, iteration, ...content, ...change });
  }

  #subagentPart(turnId: string, part: Part, parentToolCallId: string): void {
    if (part.type === "tool") this.#toolCall(turnId, part, { parentToolCallId });
    else if (part.type === "file") this.#part(turnId, part);
    else {
      const kind = part.type === "text" ? "message" : "thought";
      for (const text of part.text.match(DELTA) ?? []) this.#add({ type: "subagent.text", turnId, parentToolCallId, kind, text });
    }
  }

  #shown(file: FilePart): { text: string; media: Media } {
    const media = this.#options.mediaOf(file);
    return { text: `[${media.name}]`, media };
  }

  /** Appends a text to the answer, and returns it with its separator. */
  #paragraph(text: string): string {
    const added = this.#answer === "" ? text : `\n\n${text}`;
    this.#answer += added;
    return added;
  }

  #advance(time: number | null | undefined): void {
    this.#ts = Math.max(this.#ts, time ?? 0);
  }

  #addLimited(event: DurableEventBody): void {
    const limited = limitEvent(event);
    if (limited !== event) this.#options.omit(OMITTED.shortened);
    this.#add(limited);
  }

  #add(event: DurableEventBody): void {
    this.events.push([event, this.#ts]);
  }
}

function labelOf(text: string): string {
  return inOneLine(truncate(text, LABEL_LENGTH));
}
