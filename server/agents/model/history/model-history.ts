import type { ModelMessage } from "ai";
import type { AgentContext, ConversationEvent } from "../../runtime/agent-runtime.ts";
import type { AgentState } from "../agent-state.ts";
import type { Recipient } from "../attachments/attachment-parts.ts";
import { summaryMessage } from "./context-window.ts";
import { limitFiles } from "./limit-files.ts";
import { reconcileTurn } from "./reconcile-turn.ts";
import { FILE_BYTES, fileReader } from "./session-messages.ts";
import { type Transcript, transcript } from "./transcript.ts";
import { parseRecords, recordFields, replay, type TurnRecord } from "./turn-records.ts";

/** Bytes of the log that are read for each token of the model's context. A token has about four characters. */
const BYTES_PER_TOKEN = 8;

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
    for (let link: Start["previous"] = last; link !== null; ) {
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
