import type { ModelMessage } from "ai";
import type { AgentContext, ConversationEvent } from "../../runtime/agent-runtime.ts";
import type { AgentState } from "../agent-state.ts";
import { pdfAsText, resultMessages, withPdfsAsText } from "../model-messages.ts";
import type { Recipient } from "./attachment-parts.ts";
import { summaryMessage } from "./context-window.ts";
import { FILE_BYTES, fileReader } from "./session-messages.ts";
import { type FileReader, loggedResult, type Transcript, transcript } from "./transcript.ts";
import { parseRecords, recordFields, replay, type TurnRecord } from "./turn-records.ts";

/** Bytes of the log that are read for each token of the model's context. A token has about four characters. */
const BYTES_PER_TOKEN = 8;

/** Length of the prefix by which errors are compared, because the log shortens long ones. */
const COMPARED_ERROR_UNITS = 100;

const OMITTED_IMAGE = { type: "text", text: "(An earlier image was omitted.)" } as const;

type Start = Extract<TurnRecord, { type: "start" }>;

/** The conversation before the running turn. */
interface EarlierTurns {
  readonly previous: Start["previous"];
  /** Records of `previous` and of the turns that it continues. */
  readonly records: readonly TurnRecord[];
  /** Messages after these records. */
  readonly rest: Transcript;
  /** `seq` of the last event. */
  readonly lastSeq: number;
}

/**
 * Reads the conversation of a model agent as its provider has last seen it.
 *
 * Each turn stores a transcript that names the turn it continues. The log selects the latest one, so rewinds and forks change no
 * transcript. Turns without one, such as imported turns, are converted from their events, and become part of the next transcript.
 */
export class ModelHistory {
  readonly #context: Pick<AgentContext, "conversation" | "transcripts" | "warn">;
  readonly #state: AgentState;
  /** Transcripts of the earlier turns of the last conversation, by the ID of the turn. */
  #loaded = new Map<string, readonly TurnRecord[]>();
  /** `seq` before the last turn that this agent has begun. */
  #lastSeq: number | undefined;

  constructor(context: Pick<AgentContext, "conversation" | "transcripts" | "warn">, state: AgentState) {
    this.#context = context;
    this.#state = state;
  }

  /** Returns the conversation that ends with a prompt, and the first record of the prompt's turn. */
  async begin(prompt: ModelMessage, recipient: Recipient): Promise<{ conversation: Transcript; start: Start }> {
    const { previous, records, rest, lastSeq } = await this.#earlierTurns(recipient);
    this.#lastSeq = lastSeq;
    const added = { messages: [...rest.messages, prompt], turns: new Map([...rest.turns, [prompt, lastSeq + 1]]) };
    const start: Start = { type: "start", previous, ...recordFields(added) };
    const { messages, turns } = replay([...records, start]);
    const earlier = limitFiles({ messages: messages.slice(0, -1), turns }, FILE_BYTES, recipient.readsPdfs);
    return { conversation: { messages: [...earlier.messages, prompt], turns: earlier.turns }, start };
  }

  async #earlierTurns(recipient: Recipient): Promise<EarlierTurns> {
    const maxBytes = recipient.contextTokens * BYTES_PER_TOKEN;
    const { conversation } = this.#context;
    const recent =
      this.#lastSeq === undefined ? null : await this.#fromTranscripts(await conversation.events(this.#lastSeq, maxBytes), recipient);
    if (recent !== null) return recent;
    const { summary } = this.#state.fields;
    const afterSeq = summary?.seq ?? 0;
    const events = await conversation.events(afterSeq, maxBytes);
    const stored = await this.#fromTranscripts(events, recipient);
    if (stored !== null) return stored;
    const { messages, turns } = transcript(events, await fileReader(events, conversation, recipient));
    const rest = { messages: summary === undefined ? messages : [summaryMessage(summary.text), ...messages], turns };
    return { previous: null, records: [], rest, lastSeq: events.at(-1)?.seq ?? afterSeq };
  }

  /** Continues the latest turn that has a transcript. Returns null if there is none, or if a transcript that it continues is damaged. */
  async #fromTranscripts(events: readonly ConversationEvent[], recipient: Recipient): Promise<EarlierTurns | null> {
    const ends = events.flatMap((event, index) => (isTurnEnd(event) ? [{ turnId: event.turnId, next: index + 1 }] : []));
    for (const [position, { turnId, next }] of [...ends.entries()].reverse()) {
      const stored = turnId === undefined ? [] : await this.#read(turnId);
      if (turnId === undefined || stored.length === 0) continue;
      const turn = reconcileTurn(stored, events.slice(ends[position - 1]?.next ?? 0, next));
      const previous = { turnId, records: turn.records };
      const records = await this.#chain(previous, stored);
      if (records === null) return null;
      const later = [...turn.events, ...events.slice(next)];
      const read = await fileReader([...turn.outcomes, ...later], this.#context.conversation, recipient);
      const { messages, turns } = transcript(later, read);
      return { previous, records, rest: { messages: [...turn.results(read), ...messages], turns }, lastSeq: events.at(-1)?.seq ?? 0 };
    }
    return null;
  }

  /** Returns the records of a turn and of the turns that it continues, back to a compaction; null if some are missing. */
  async #chain(last: NonNullable<Start["previous"]>, lastRecords: readonly TurnRecord[]): Promise<TurnRecord[] | null> {
    const loaded = new Map<string, readonly TurnRecord[]>();
    const turns: TurnRecord[][] = [];
    for (let link: Start["previous"] = last; link !== null;) {
      const stored: readonly TurnRecord[] = link === last ? lastRecords : await this.#read(link.turnId);
      const [start] = stored;
      if (start?.type !== "start" || stored.length < link.records || loaded.has(link.turnId)) return null;
      loaded.set(link.turnId, stored);
      const records: TurnRecord[] = stored.slice(0, link.records);
      turns.push(records);
      link = records.some(({ type }) => type === "compaction") ? null : start.previous;
    }
    this.#loaded = loaded;
    return turns.reverse().flat();
  }

  async #read(turnId: string): Promise<readonly TurnRecord[]> {
    const { transcripts, warn } = this.#context;
    try {
      return this.#loaded.get(turnId) ?? parseRecords((await transcripts.read(turnId)) ?? "");
    } catch (error) {
      warn("reading the transcript of a turn failed", { reason: String(error) });
      return [];
    }
  }
}

function isTurnEnd(event: ConversationEvent): event is Extract<ConversationEvent, { turnId?: string }> {
  return event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error";
}

/** The parts of a turn, in their order in the conversation. */
interface ReconciledTurn {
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
function reconcileTurn(records: readonly TurnRecord[], events: readonly ConversationEvent[]): ReconciledTurn {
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

/**
 * Replaces the oldest images by notes, and PDFs by their text, until the others fit into a number of bytes. Pure.
 *
 * @param keepsPdfs false replaces all PDFs
 */
export function limitFiles({ messages, turns }: Transcript, maxBytes: number, keepsPdfs: boolean): Transcript {
  let room = maxBytes;
  const limited = new Map<ModelMessage, ModelMessage>();
  for (const original of messages.toReversed()) {
    const message = keepsPdfs ? original : withPdfsAsText(original);
    if (message.role !== "user" || typeof message.content === "string") continue;
    const content = message.content.map((part) => {
      if (part.type !== "file" || typeof part.data !== "string") return part;
      room -= Buffer.byteLength(part.data, "base64");
      return room < 0 ? (pdfAsText(part) ?? OMITTED_IMAGE) : part;
    });
    limited.set(original, room < 0 ? { ...message, content } : message);
  }
  return {
    messages: messages.map((message) => limited.get(message) ?? message),
    turns: new Map([...turns].map(([message, seq]) => [limited.get(message) ?? message, seq])),
  };
}
