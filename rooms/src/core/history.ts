import { ANY_EVENT, definitionOf, storedEvents } from "./definitions.ts";
import { parseEvent, type RoomEvent } from "./events.ts";
import type { HookRunner } from "./hook-runner.ts";
import { HISTORY_EVENTS, HOOK_MS } from "./limits.ts";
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
   * @throws RoomError INVALID_REQUEST
   */
  async read(room: Room, query: HistoryQuery, untilSeq = Number.MAX_SAFE_INTEGER): Promise<RoomEvent[]> {
    const { event, start = 0, end = DEFAULT_END } = query;
    if (!isCount(start) || !isCount(end)) throw new RoomError("INVALID_REQUEST", "start and end must be integers that are not negative.");
    const range = { start, end: Math.min(end, start + HISTORY_EVENTS) };
    await room.channel.open();
    const events = (await this.#stored(room, event, range.end, untilSeq)).sort((one, other) => other.seq - one.seq);
    const older = event === undefined || events.length >= range.end ? [] : await this.#older(room, event, events.length, range);
    return [...events.slice(range.start, range.end), ...older];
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
    this.#evict(room, await this.#stored(room, undefined, Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER));
  }

  #evict(room: Room, evicted: readonly RoomEvent[]): void {
    for (const [name, events] of Map.groupBy(evicted, ({ event }) => event)) this.#hooks.notify("onEvicted", room, name, events);
  }

  /** Returns the newest events that a room stores, in any order. */
  async #stored(room: Room, event: string | undefined, count: number, untilSeq: number): Promise<RoomEvent[]> {
    const { definition } = room;
    const definitions = event === undefined ? definition.events : [definitionOf(definition, event) ?? []].flat();
    const read = definitions.map((each) => {
      const end = Math.min(count, storedEvents(each));
      return end === 0 ? [] : this.#select(room, event === undefined ? each : { name: event }, 0, end, untilSeq);
    });
    return (await Promise.all(read)).flat();
  }

  async #select(room: Room, { name }: { name: string }, start: number, end: number, untilSeq: number): Promise<RoomEvent[]> {
    const others = room.definition.events.flatMap((event) => (event.name === ANY_EVENT ? [] : event.name));
    const names = name === ANY_EVENT ? { except: others } : { event: name };
    return (await this.#storage.history({ logId: room.channel.logId, ...names, start, end, untilSeq })).map(parseEvent);
  }

  /** Returns events that only the application has. @param stored number of newer ones, which the room stores */
  async #older(room: Room, event: string, stored: number, { start, end }: { start: number; end: number }): Promise<readonly RoomEvent[]> {
    const load = this.#hooks.hooks.loadOlder;
    if (load === undefined) return [];
    return withTimeLimit(load(room, event, Math.max(0, start - stored), end - stored), HOOK_MS.others);
  }
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
