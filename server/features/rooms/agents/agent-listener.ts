import { setTimeout as delay } from "node:timers/promises";
import { ANY_EVENT, isDroppable } from "../../../../packages/rooms/src/core/definitions.ts";
import type { RoomEvent } from "../../../../packages/rooms/src/core/events.ts";
import type { Room } from "../../../../packages/rooms/src/core/room.ts";
import type { Rooms } from "../../../../packages/rooms/src/core/rooms.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { isVisitor } from "../../../core/request/visitor.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { readLog } from "./agent-events.ts";
import { AGENT_SENDER_PREFIX } from "./agent-names.ts";
import { type AgentKey, type AgentProgress, type AgentStore, storeBacklog } from "./agent-store.ts";
import { NO_EVENTS, withEvents } from "./backlog.ts";

export interface AgentListenerOptions extends Pick<ModuleContext, "logger"> {
  readonly tenantId: string;
  readonly key: AgentKey;
  readonly rooms: Pick<Rooms, "on">;
  readonly room: Room;
  readonly store: Pick<AgentStore, "change">;
}

/** Names of the events that start turns. */
export interface EventFilter {
  readonly names: readonly string[];
  /** Time from which they apply, in Unix milliseconds. To earlier events apply those that were stored. */
  readonly since: number;
  readonly answerEvent: string;
  readonly admitsVisitors: boolean;
}

/** Pause after the log was read, and after that has failed, in ms. */
const PAUSE_MS = 50;
const RETRY_MS = 2000;

/**
 * Copies the events of a room into the backlog of an agent, before the room removes them. It reads them from the log, and stores its
 * position together with them, so that a crash neither loses nor repeats an event. Live events only wake it.
 */
export class AgentListener {
  readonly key: AgentKey;
  readonly #options: AgentListenerOptions;
  readonly #closing = new AbortController();
  #filter: EventFilter = { names: [], since: 0, answerEvent: "", admitsVisitors: false };
  #subscriptions: readonly (() => void)[] = [];
  #hasUnread = false;
  #isReading = false;

  constructor(options: AgentListenerOptions) {
    this.key = options.key;
    this.#options = options;
  }

  /** Sets the names of the events, and reads what is unread. */
  follow(filter: EventFilter): void {
    const { rooms, room } = this.#options;
    this.#filter = { ...this.#filter, answerEvent: filter.answerEvent, admitsVisitors: filter.admitsVisitors };
    if (filter.names.join() === this.#filter.names.join()) return;
    for (const end of this.#subscriptions) end();
    this.#filter = filter;
    this.#subscriptions = filter.names.map((name) =>
      rooms.on(
        room.id,
        name,
        ({ from, event }) => isDroppable(room.definition, event) || from.startsWith(AGENT_SENDER_PREFIX) || this.#wake(),
      ),
    );
    this.#wake();
  }

  close(): void {
    for (const end of this.#subscriptions) end();
    this.#closing.abort();
  }

  #wake(): void {
    this.#hasUnread = true;
    if (!this.#isReading) void this.#readAll();
  }

  /** Reads until nothing is unread. Never rejects. */
  async #readAll(): Promise<void> {
    const { tenantId, key, store, logger } = this.#options;
    const { signal } = this.#closing;
    this.#isReading = true;
    while (this.#hasUnread && !signal.aborted) {
      this.#hasUnread = false;
      let pause = PAUSE_MS;
      try {
        await store.change(tenantId, key, (progress) => this.#read(progress));
      } catch (error) {
        if (signal.aborted) break;
        logger.warn({ error }, "reading the events of a room for an agent failed");
        this.#hasUnread = true;
        pause = RETRY_MS;
      }
      await delay(pause, undefined, { ref: false });
    }
    this.#isReading = false;
  }

  /** Returns the statements that store the unread events. */
  async #read(progress: AgentProgress | null): Promise<Statement[]> {
    const { key, room } = this.#options;
    const { signal } = this.#closing;
    signal.throwIfAborted();
    const { epoch, log } = await room.channel.open();
    const { names, since, answerEvent, admitsVisitors } = this.#filter;
    const untilSeq = log.committedSeq;
    const known = progress?.position.epoch === epoch && progress.position.seq <= untilSeq ? progress.position : null;
    if (known?.seq === untilSeq && known.names.join() === names.join()) return [];
    // A log that was replaced holds events that the agent has answered before.
    const from = known === null && progress !== null ? Math.max(since, progress.turnAt) : since;
    const namesAt = (ts: number) => (ts >= from ? names : (known?.names ?? []));
    const isWanted = ({ name, ts }: { name: string; ts: number }) =>
      !isDroppable(room.definition, name) && namesAt(ts).some((each) => each === name || each === ANY_EVENT);
    const isForAgent = ({ from: sender, event, ts }: RoomEvent) => {
      if (sender.startsWith(AGENT_SENDER_PREFIX)) return false;
      if (isVisitor(sender)) return admitsVisitors;
      // Visitors who receive the answers also receive other events of that name. Any other event of a member may be hidden from them.
      return !admitsVisitors || event === answerEvent || namesAt(ts).includes(event);
    };
    let backlog = progress?.backlog ?? NO_EVENTS;
    for await (const events of readLog(room.channel, { afterSeq: known?.seq ?? 0, untilSeq }, isWanted)) {
      backlog = withEvents(backlog, events.filter(isForAgent));
      signal.throwIfAborted();
    }
    signal.throwIfAborted();
    return storeBacklog(key, { epoch, seq: untilSeq, names }, backlog);
  }
}
