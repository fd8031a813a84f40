import { ANY_EVENT, definitionOf, storedEvents } from "./definitions.ts";
import { parseEvent, type RoomEvent, seqOf } from "./events.ts";
import type { HookRunner } from "./hooks.ts";
import { HISTORY_EVENTS, HOOK_MS } from "./limits.ts";
import { narrow } from "./restriction.ts";
import type { Room } from "./room.ts";
import { RoomError } from "./room-error.ts";
import type { RoomStorage } from "./storage.ts";
import { withTimeLimit } from "./time-limit.ts";

/** Selects stored events of a room. The newest has number 0. */
export interface HistoryQuery {
  /** Name of the events. Default: all that the room stores. */
  readonly event?: string;
  /** Default: 0. */
  readonly start?: number;
  /** Number after the last one. Default: 50. */
  readonly end?: number;
}

/** Events of a name that a room stores, and their number. */
interface Source {
  readonly name: string;
  readonly limit: number;
}

const DEFAULT_END = 50;

/** Reads the events that rooms store. */
export class History {
  readonly #storage: RoomStorage;
  readonly #hooks: HookRunner;

  constructor(storage: RoomStorage, hooks: HookRunner) {
    this.#storage = storage;
    this.#hooks = hooks;
  }

  /**
   * Returns events, newest first.
   *
   * @param untilSeq newest event to return
   * @param allowed names of the events that the reader may receive
   * @throws RoomError INVALID_REQUEST
   */
  async read(
    room: Room,
    query: HistoryQuery,
    untilSeq = Number.MAX_SAFE_INTEGER,
    allowed: readonly string[] = [ANY_EVENT],
  ): Promise<RoomEvent[]> {
    const { event, start = 0, end = DEFAULT_END } = query;
    if (!isCount(start) || !isCount(end)) throw new RoomError("INVALID_REQUEST", "start and end must be integers that are not negative.");
    const range = { start, end: Math.min(end, start + HISTORY_EVENTS) };
    await room.channel.open();
    const names = [...narrow(new Set([event ?? ANY_EVENT]), allowed)];
    if (names.length === 0) return [];
    const sources = names.flatMap((name) => sourcesOf(room, name === ANY_EVENT ? event : name));
    const [only] = sources;
    const loadsOlder = event !== undefined && this.#hooks.hooks.loadOlder !== undefined;
    if (only !== undefined && sources.length === 1 && !loadsOlder) {
      return this.#page(await this.#select(room, only, start, Math.min(range.end, only.limit), untilSeq));
    }
    if (sources.length > 1 && range.end > HISTORY_EVENTS) {
      if (start >= HISTORY_EVENTS) throw new RoomError("INVALID_REQUEST", `Name an event to read beyond the newest ${HISTORY_EVENTS}.`);
      range.end = HISTORY_EVENTS;
    }
    const texts = await this.#newest(room, sources, range.end, untilSeq);
    const older = loadsOlder && texts.length < range.end ? await this.#older(room, event, texts.length, range) : [];
    return [...this.#page(texts.slice(start, range.end)), ...older];
  }

  /** Passes to the application the stored event that a new one displaces from the history. */
  async evictOldest(room: Room, { event, seq }: RoomEvent): Promise<void> {
    const definition = definitionOf(room.definition, event);
    const limit = definition === undefined ? 0 : storedEvents(definition);
    if (definition !== undefined && limit > 0) this.#evict(room, await this.#select(room, definition, limit, limit + 1, seq));
  }

  /** Passes to the application the history of a room that is deleted. */
  async evictAll(room: Room): Promise<void> {
    if (this.#hooks.hooks.onEvicted === undefined) return;
    await room.channel.open();
    this.#evict(room, await this.#newest(room, sourcesOf(room, undefined), Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER));
  }

  #page(texts: readonly string[]): RoomEvent[] {
    return texts.slice(0, this.#storage.pageLength?.(texts)).map((json) => parseEvent(json, this.#storage.parseJson));
  }

  #evict(room: Room, texts: readonly string[]): void {
    const evicted = texts.map((json) => parseEvent(json, this.#storage.parseJson));
    for (const [name, events] of Map.groupBy(evicted, ({ event }) => event)) this.#hooks.notify("onEvicted", room, name, events);
  }

  /** Returns the JSON of the newest events of several names, newest first. */
  async #newest(room: Room, sources: readonly Source[], count: number, untilSeq: number): Promise<string[]> {
    let newest: { json: string; seq: number }[] = [];
    // One name at a time, so that a room with many does not occupy the storage.
    for (const source of sources) {
      const read = await this.#select(room, source, 0, Math.min(count, source.limit), untilSeq);
      const merged = newest.concat(read.map((json) => ({ json, seq: seqOf(json) })));
      newest = merged.sort((one, other) => other.seq - one.seq).slice(0, count);
    }
    return newest.map(({ json }) => json);
  }

  async #select(room: Room, { name }: { name: string }, start: number, end: number, untilSeq: number): Promise<string[]> {
    if (end <= start) return [];
    const others = room.definition.events.flatMap((event) => (event.name === ANY_EVENT ? [] : event.name));
    const names = name === ANY_EVENT ? { except: others } : { event: name };
    return this.#storage.history({ logId: room.channel.logId, ...names, start, end, untilSeq });
  }

  /** Returns events that only the application has. @param stored number of newer ones, which the room stores */
  async #older(room: Room, event: string, stored: number, { start, end }: { start: number; end: number }): Promise<readonly RoomEvent[]> {
    const load = this.#hooks.hooks.loadOlder;
    if (load === undefined) return [];
    return withTimeLimit(load(room, event, Math.max(0, start - stored), end - stored), HOOK_MS.others);
  }
}

/** Returns the stored events of a name, or of all names. */
function sourcesOf({ definition }: Room, event: string | undefined): Source[] {
  const definitions = event === undefined ? definition.events : [definitionOf(definition, event) ?? []].flat();
  return definitions.map((each) => ({ name: event ?? each.name, limit: storedEvents(each) })).filter(({ limit }) => limit > 0);
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
