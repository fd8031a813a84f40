import { computed, signal } from "@preact/signals";
import { type Attachment, type Cursor, type DurableEvent, GatewayError, type History, type JoinedSession, type TurnStarted } from "#sdk";
import { advance, EMPTY_VIEW, keepLatest, prepend, type SessionView, type ViewEvent } from "#sdk/view";
import { counted } from "../page/format.ts";
import { oncePerFrame } from "../page/frames.ts";
import { showProblem } from "../page/problems.ts";
import { client, closedBy } from "./client.ts";
import { type EarlierEvents, withEarlier, withoutFirstItems, withoutFirstTurn } from "./earlier-events.ts";
import { connected, isInterruption, untilAnswered } from "./reconnection.ts";
import { runTurn } from "./run-turn.ts";
import { put, sessions } from "./sessions.ts";

/** Number of turns that are loaded at once. */
const TURNS = 10;
/** Number of messages that hold them: each turn has a prompt and an answer. */
const MESSAGES = 2 * TURNS;
/** Maximum number of events in a request. */
const PAGE = 1000;
/** Number of events that are loaded at once. More are loaded if a part of a turn begins before them. */
const MAX_LOADED = 2 * PAGE;
/** Number of events up to which a replay, with a message for each, is as fast as reading pages. */
const FEW = 100;
/** Number of events from which on the first turns are dropped while the person reads the last ones, and number of events that stay. */
const MAX_EVENTS = 5000;
const KEPT_EVENTS = 2000;
/** Events with which a part of a turn begins. Texts and thoughts would be cut by others. */
const START_EVENTS: ReadonlySet<string> = new Set(["turn_started", "thinking.start", "tool_call_start"]);
/** Number of characters of output of which the page shows only the end. */
const LONG_OUTPUT = 500_000;
/** Number of sessions that stay joined, so that going back to them takes no time. */
const KEPT = 4;

/** A session whose conversation is shown or was shown recently. */
export class OpenSession {
  readonly id: string;
  readonly #view = signal(EMPTY_VIEW);
  readonly #isSynced = signal(false);
  readonly #earlier = signal<EarlierEvents>({ start: null, requests: [] });
  /** The conversation. Null until everything that had happened before is in it: drawing its replay would take many times as long. */
  readonly view = computed<SessionView | null>(() => (this.#isSynced.value ? withEarlier(this.#view.value, this.#earlier.value) : null));
  /** The reason why the session cannot be shown; null if it can. */
  readonly problem = signal<Error | null>(null);
  /** Set when the log was replaced, for instance by a backup. */
  readonly wasReplaced = signal(false);
  readonly isLoadingEarlier = signal(false);
  /** The reason why earlier turns could not be loaded; null if they could. */
  readonly earlierProblem = signal<Error | null>(null);
  /** False while the person reads earlier turns. They stay loaded then. */
  isFollowed = true;
  #joined: JoinedSession | null = null;
  #isClosed = false;
  #queue: ViewEvent[] = [];
  #maxEvents = MAX_EVENTS;
  /** ID of a turn whose first items were dropped; null if there was none. */
  #shortened: string | null = null;
  /** Whether new events wait until earlier ones are loaded. */
  #isHeld = false;
  /** `seq` of the last event that had happened when the session was joined. */
  #syncedAt = 0;
  readonly #update = oncePerFrame(() => this.#advance());

  constructor(id: string) {
    this.id = id;
    void this.#follow();
  }

  close(): void {
    this.#isClosed = true;
    void this.#joined?.leave();
  }

  /** Runs a turn, after the running one if there is any. */
  async run(text: string, attachments: readonly Attachment[] = []): Promise<void> {
    await runTurn(this.id, text, attachments);
  }

  /** Loads what happened before the first event, and shows why it cannot. */
  async loadEarlier(): Promise<void> {
    const isShortened = this.#shortened !== null && this.#view.value.turns[0]?.id === this.#shortened;
    if ((this.#view.value.firstSeq <= 1 && !isShortened) || this.isLoadingEarlier.value) return;
    this.isLoadingEarlier.value = true;
    this.earlierProblem.value = null;
    // The end of the running turn is read again then, up to its last event.
    this.#isHeld = isShortened;
    try {
      const { firstSeq, epoch } = isShortened ? withoutFirstTurn(this.#view.value) : this.#view.value;
      const { events, start } = await untilAnswered(() => this.#readBefore(firstSeq));
      // The log was replaced in the meantime.
      if (this.#view.value.epoch !== epoch) return;
      const { requests } = withEarlier(this.#view.value, this.#earlier.value);
      const view = prepend(isShortened ? withoutFirstTurn(this.#view.value) : this.#view.value, events);
      if (isShortened) this.#shortened = null;
      // Turns with little to see may all be on the screen. They would be loaded again at once.
      this.#maxEvents = view.lastSeq - view.firstSeq + MAX_EVENTS;
      this.#earlier.value = { start, requests };
      this.#view.value = view;
    } catch (error) {
      this.earlierProblem.value = error as Error;
    } finally {
      this.isLoadingEarlier.value = false;
      this.#isHeld = false;
      this.#update();
    }
  }

  /** Follows the session until it is left, also when the person has to sign in again. */
  async #follow(): Promise<void> {
    let position: Partial<Cursor> | null = null;
    while (!this.#isClosed) {
      try {
        await connected();
        position ??= await this.#loadLatest();
        const joined = await client.join(this.id, position);
        this.#joined = joined;
        if (this.#isClosed) return void joined.leave();
        try {
          await this.#receiveAll(joined);
          return;
        } finally {
          position = joined.cursor;
        }
      } catch (error) {
        if (isInterruption(error)) continue;
        // A page that cannot connect any more still shows what it has.
        if (closedBy.peek() === null || !this.#isSynced.peek()) this.problem.value = error as Error;
        return;
      }
    }
  }

  /** Loads the last turns, or the end of a long one. @returns the position after them */
  async #loadLatest(): Promise<Partial<Cursor>> {
    const history = await client.getHistory({ sessionId: this.id, limit: MESSAGES });
    const { lastSeq = 0, epoch } = history;
    const log = epoch === undefined ? {} : { epoch };
    const first = firstWholeTurnSeq(history);
    if (lastSeq - first < FEW) return { ...log, afterSeq: first - 1 };
    const { events, start } = await this.#readBefore(lastSeq + 1, history);
    this.#earlier.value = { start, requests: [] };
    this.#queue = events;
    return { ...log, afterSeq: events.at(-1)?.seq ?? first - 1 };
  }

  async #receiveAll(joined: JoinedSession): Promise<void> {
    if (!this.#isSynced.peek()) this.#syncedAt = joined.snapshot.lastSeq;
    if (!sessions.peek()?.has(this.id)) put(joined.snapshot.session);
    this.#earlier.value = { ...this.#earlier.peek(), requests: joined.snapshot.pendingRequests };
    this.#receive(joined.snapshot);
    // Also sent when the person loses access to a private session.
    joined.on("session_deleted", () => {
      this.problem.value = new GatewayError({ code: "SESSION_NOT_FOUND", message: "There is no such session" });
    });
    for await (const item of joined.events()) {
      if (item.type === "reset") {
        this.#syncedAt = item.snapshot.lastSeq;
        this.#isSynced.value = false;
        this.wasReplaced.value = true;
      }
      this.#receive(item);
    }
  }

  #receive(event: ViewEvent): void {
    if (event.type === "session_rewound" && event.filesLeft !== undefined && event.seq > this.#syncedAt) {
      showProblem(filesLeftNote(event.filesLeft, event.pathsLeft ?? []));
    }
    this.#queue.push(event);
    this.#update();
  }

  #advance(): void {
    if (this.#isHeld) return;
    const events = this.#queue;
    this.#queue = [];
    const view = advance(this.#view.value, events);
    this.#view.value = this.isFollowed && !this.isLoadingEarlier.peek() ? this.#bounded(view) : view;
    if (this.#view.value.lastSeq >= this.#syncedAt) this.#isSynced.value = true;
  }

  /** Returns a view without what happened long ago. Otherwise a page that stays open needs more and more memory. */
  #bounded(view: SessionView): SessionView {
    const isLong = view.lastSeq - view.firstSeq > this.#maxEvents;
    if (isLong) this.#maxEvents = MAX_EVENTS;
    const latest = isLong ? keepLatest(view, KEPT_EVENTS) : view;
    const shorter = withoutFirstItems(latest);
    if (shorter !== latest) {
      this.#shortened = shorter.activeTurn?.id ?? null;
      this.#earlier.value = { ...this.#earlier.value, requests: withEarlier(latest, this.#earlier.value).requests };
    }
    return shorter;
  }

  /** Reads the turns before an event, or the end of a long one, and then the start of that turn, too. */
  async #readBefore(seq: number, known?: History): Promise<{ events: DurableEvent[]; start: TurnStarted | null }> {
    const history = known ?? (await client.getHistory({ sessionId: this.id, beforeSeq: seq, limit: MESSAGES }));
    const first = firstWholeTurnSeq(history);
    let events: DurableEvent[] = [];
    let from = seq;
    while (from > first) {
      const page = await this.#readLast(first, from);
      if (page.length === 0) break;
      events = [...page, ...events];
      from -= page.length;
      if (events.length < MAX_LOADED && page.length === PAGE) continue;
      const part = events.findIndex(({ type }) => START_EVENTS.has(type));
      if (from > first && (part !== -1 || isEndOfOutput(events))) {
        events = events.slice(Math.max(0, part));
        break;
      }
    }
    const [opening] = events;
    const turnId = opening !== undefined && "turnId" in opening ? opening.turnId : undefined;
    const prompt = history.messages.find((message) => message.turnId === turnId && message.role === "user");
    if (prompt === undefined || prompt.seq >= (opening?.seq ?? 0)) return { events, start: null };
    const [start] = await this.#read(prompt.seq - 1, 1);
    return { events, start: start?.type === "turn_started" ? start : null };
  }

  /** Reads the last events before one, from another one on. They are fewer than a page if they are long. */
  async #readLast(first: number, end: number): Promise<DurableEvent[]> {
    let count = Math.min(PAGE, end - first);
    for (;;) {
      const events = await this.#read(end - 1 - count, count);
      if (events.length === count || events.length === 0) return events;
      count = events.length;
    }
  }

  async #read(afterSeq: number, limit: number): Promise<DurableEvent[]> {
    const { events } = await client.getEvents({ sessionId: this.id, afterSeq, limit });
    return events;
  }
}

/** Whether the events begin within the output of a terminal, but have more of it than the page shows. */
function isEndOfOutput(events: readonly DurableEvent[]): boolean {
  const output = events.reduce((length, event) => length + (event.type === "terminal.stream" ? event.data.length : 0), 0);
  return events[0]?.type === "terminal.stream" && output > LONG_OUTPUT;
}

/** Open sessions, the last one shown last. */
const open = new Map<string, OpenSession>();

/** Returns a session, and joins it if necessary. */
export function openSession(id: string): OpenSession {
  const known = open.get(id);
  const session = known === undefined || known.problem.peek() !== null ? new OpenSession(id) : known;
  open.delete(id);
  open.set(id, session);
  for (const [other, left] of open) {
    if (open.size <= KEPT) break;
    open.delete(other);
    left.close();
  }
  return session;
}

/** Returns the `seq` at which the first whole turn of a page begins. */
function firstWholeTurnSeq({ messages, nextBeforeSeq }: History): number {
  return nextBeforeSeq === null ? 1 : (messages.find(({ role }) => role === "user")?.seq ?? messages[0]?.seq ?? 1);
}

/** Returns the message about files that a rewind could not restore. */
function filesLeftNote(files: number, paths: readonly string[]): string {
  const end = paths.length === 0 ? "." : `: ${paths.join(", ")}${paths.length < files ? ", …" : ""}`;
  return `${counted(files, "file was", "files were")} left unchanged, because the earlier content is unknown or not stored${end}`;
}
