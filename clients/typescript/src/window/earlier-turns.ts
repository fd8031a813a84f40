import type { DiminuendoClient } from "../gateway/client.ts";
import { untilAnswered } from "../gateway/until-answered.ts";
import type { DurableEvent, TurnStarted } from "../generated/types.ts";
import { SessionResetError } from "../shared/errors.ts";
import type { SessionView } from "../view/session-view.ts";

/** Maximum number of events in a request. */
const PAGE = 1000;
/** Maximum number of messages in a request. */
const HISTORY_PAGE = 500;
/** Number of events after which a long turn is split. More are read if a part of the turn begins before them. */
const MAX_READ = 2 * PAGE;
/** Events with which a part of a turn begins. Texts and thoughts would be cut by others. */
const START_EVENTS: ReadonlySet<string> = new Set(["turn_started", "thinking.start", "tool_call_start"]);
/** Number of characters of output of which a view keeps only the end. */
const LONG_OUTPUT = 500_000;

/** The amount of a session that is loaded at once. */
export interface TurnLimit {
  /** Number of turns. Undefined for the whole session. */
  readonly lastTurns?: number | undefined;
  /** Whether to stop within a long turn. By default, turns are whole. */
  readonly splitsTurns?: boolean;
}

/** The events before a view. */
interface EarlierEvents {
  readonly events: readonly DurableEvent[];
  /** Start of the turn within which the events begin. Absent if there is none, or it is unknown. */
  readonly start?: TurnStarted;
}

/** The turns to read. */
interface WantedTurns {
  /** `seq` of the first message of each turn, by its ID, newest first. Null if a turn has no message. */
  readonly turns: ReadonlyMap<string, number | null>;
  /** `seq` after the end of the turn before them; 1 if there is none. */
  readonly from: number;
}

/** Reads the log of a session backwards, by turns. Turns that were rewound or withdrawn do not count. */
export class EarlierTurns {
  readonly #client: DiminuendoClient;
  readonly #sessionId: string;
  readonly #limit: TurnLimit;
  readonly #signal: AbortSignal;

  constructor(client: DiminuendoClient, sessionId: string, limit: TurnLimit, signal: AbortSignal) {
    this.#client = client;
    this.#sessionId = sessionId;
    this.#limit = limit;
    this.#signal = signal;
  }

  /** Reads the turns before a view. A turn within which the view begins counts as one. @throws GatewayError, SessionResetError */
  async read(view: SessionView): Promise<EarlierEvents> {
    const { turns, from } = await this.#find(view);
    const oldest = from > 1 ? [...turns.keys()].at(-1) : undefined;
    let events: DurableEvent[] = [];
    for (let end = view.firstSeq; end > from;) {
      const page = await this.#readPage(Math.max(from, end - PAGE), end);
      events = [...page, ...events];
      end -= page.length;
      const start = page.findIndex((event) => event.type === "turn_started" && event.turnId === oldest);
      if (start !== -1) return { events: events.slice(start) };
      const isEnough = this.#limit.splitsTurns && end > from && (events.length >= MAX_READ || page.length < PAGE);
      const part = isEnough ? firstPartOf(events, turns) : -1;
      if (part !== -1) return this.#withStart(events.slice(part), turns);
    }
    return { events };
  }

  /** Finds the turns in the history. It has a message for each prompt, guidance and answer, so their number for each turn varies. */
  async #find({ firstSeq, turns: [first] }: SessionView): Promise<WantedTurns> {
    const { lastTurns = Number.POSITIVE_INFINITY } = this.#limit;
    const turns = new Map<string, number | null>();
    if (first !== undefined && (first.start?.seq ?? 0) < firstSeq) turns.set(first.id, null);
    // A turn has at least two events, so a short log needs no request.
    let before = firstSeq > 2 * lastTurns + 1 ? firstSeq : null;
    for (let limit = 2 * lastTurns + 1; before !== null; limit *= 2) {
      const fields = { sessionId: this.#sessionId, beforeSeq: before, limit: Math.min(limit, HISTORY_PAGE) };
      const { messages, nextBeforeSeq } = await this.#call(() => this.#client.getHistory(fields));
      for (const { turnId, seq } of messages.toReversed()) {
        if (turns.size === lastTurns && !turns.has(turnId)) return { turns, from: seq + 1 };
        turns.set(turnId, seq);
      }
      before = nextBeforeSeq;
    }
    return { turns, from: 1 };
  }

  /** Reads the events from one up to the one before another. If turns are split, only the last ones that fit into a reply. */
  async #readPage(from: number, end: number): Promise<DurableEvent[]> {
    const events = await this.#readEvents(from, end - from);
    if (from + events.length >= end) return events;
    if (this.#limit.splitsTurns) return this.#readPage(end - events.length, end);
    return [...events, ...(await this.#readPage(from + events.length, end))];
  }

  async #withStart(events: readonly DurableEvent[], turns: WantedTurns["turns"]): Promise<EarlierEvents> {
    const [opening] = events;
    const seq = opening?.type === "turn_started" ? null : (turns.get(turnIdOf(opening)) ?? null);
    const [start] = seq === null ? [] : await this.#readEvents(seq, 1);
    return start?.type === "turn_started" ? { events, start } : { events };
  }

  async #readEvents(from: number, limit: number): Promise<DurableEvent[]> {
    const { events } = await this.#call(() => this.#client.getEvents({ sessionId: this.#sessionId, afterSeq: from - 1, limit }));
    if (events.length === 0) throw new SessionResetError(`Event ${from} is no longer in the session's log.`);
    return events;
  }

  #call<Reply>(call: () => Promise<Reply>): Promise<Reply> {
    this.#signal.throwIfAborted();
    return untilAnswered(this.#client, call);
  }
}

/** Returns the index of the first event at which one of the turns can be split; -1 if there is none. */
function firstPartOf(events: readonly DurableEvent[], turns: WantedTurns["turns"]): number {
  const part = events.findIndex((event) => START_EVENTS.has(event.type) && turns.has(turnIdOf(event)));
  return part === -1 && isEndOfOutput(events) && turns.has(turnIdOf(events[0])) ? 0 : part;
}

/** Whether the events begin within the output of a terminal, but have more of it than a view keeps. */
function isEndOfOutput(events: readonly DurableEvent[]): boolean {
  const output = events.reduce((length, event) => length + (event.type === "terminal.stream" ? event.data.length : 0), 0);
  return events[0]?.type === "terminal.stream" && output > LONG_OUTPUT;
}

/** Returns the ID of an event's turn; empty if it has none. */
function turnIdOf(event: DurableEvent | undefined): string {
  return (event !== undefined && "turnId" in event ? event.turnId : undefined) ?? "";
}
