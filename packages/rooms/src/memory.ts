import { randomUUID } from "node:crypto";
import { Log } from "../../event-log/log.ts";
import { LogBroadcaster } from "../../event-log/log-broadcaster.ts";
import type { EventPage, EventSource } from "../../event-log/replay.ts";
import { textFrames } from "../../event-log/text-frame.ts";
import { SECTION, type SectionDraft } from "../../event-log/wal-format.ts";
import { firstMatch } from "./core/binary-search.ts";
import { ANY_EVENT } from "./core/definitions.ts";
import { headOf } from "./core/events.ts";
import type { HistorySelection, OpenedLog, Pruning, RemovedEvents, RoomStorage } from "./core/storage.ts";
import { localEventLog } from "./local-event-log.ts";

/** A committed event. Name and time are read from the JSON when they are first needed. */
interface StoredEvent {
  readonly seq: number;
  readonly json: string;
  head: { readonly name: string; readonly ts: number } | null;
}

interface StoredLog extends OpenedLog {
  removed: RemovedEvents;
  events: StoredEvent[];
}

/** Storage in memory. */
class MemoryStorage implements RoomStorage {
  readonly broadcaster = new LogBroadcaster();
  readonly #logs = new Map<string, StoredLog>();
  readonly #eventLog = localEventLog(this.broadcaster, (drafts) => drafts.map((draft) => this.#commit(draft)));
  readonly events: EventSource = {
    applyWal: async () => undefined,
    events: async ({ logId, afterSeq, untilSeq, maxBytes, maxCount }): Promise<EventPage> => {
      const { events } = this.#log(logId);
      const texts: string[] = [];
      let bytes = 0;
      let at = firstMatch(events, ({ seq }) => seq > afterSeq);
      for (; texts.length < maxCount && bytes < maxBytes; at++) {
        const event = events[at];
        if (event === undefined || event.seq > untilSeq) return { frames: textFrames(texts), count: texts.length, lastSeq: untilSeq };
        texts.push(event.json);
        bytes += event.json.length;
      }
      return { frames: textFrames(texts), count: texts.length, lastSeq: events[at - 1]?.seq ?? untilSeq };
    },
  };

  async open(logId: string): Promise<OpenedLog> {
    const known = this.#logs.get(logId);
    if (known !== undefined) return known;
    const log = new Log(this.#eventLog, SECTION.roomEvents, "", logId, 0);
    const opened: StoredLog = { log, epoch: randomUUID(), removed: {}, recent: [], events: [] };
    this.#logs.set(logId, opened);
    return opened;
  }

  async history({ logId, event, except = [], untilSeq, start, end }: HistorySelection): Promise<string[]> {
    const { events } = this.#log(logId);
    const selected: string[] = [];
    for (let at = events.length - 1, found = 0; at >= 0 && found < end; at--) {
      const stored = events[at] as StoredEvent;
      const { name } = headOfStored(stored);
      if (stored.seq > untilSeq || (event === undefined ? except.includes(name) : name !== event)) continue;
      if (found++ >= start) selected.push(stored.json);
    }
    return selected;
  }

  async prune({ logId, before, limits, otherwise }: Pruning): Promise<RemovedEvents> {
    const stored = this.#log(logId);
    const counts = new Map<string, number>();
    const removed: Record<string, number> = {};
    const kept = stored.events.toReversed().filter((event) => {
      const { name, ts } = headOfStored(event);
      const group = Object.hasOwn(limits, name) ? name : ANY_EVENT;
      const count = (counts.get(group) ?? 0) + 1;
      counts.set(group, count);
      const isKept = ts >= before || count <= (limits[group] ?? otherwise);
      if (!isKept) removed[group] ??= event.seq;
      return isKept;
    });
    stored.events = kept.reverse();
    stored.removed = { ...stored.removed, ...removed };
    return removed;
  }

  async delete(logId: string): Promise<void> {
    this.#logs.delete(logId);
  }

  /** Stores the events of a log. Returns them as text frames. */
  #commit({ logId, firstSeq, texts }: SectionDraft): Buffer {
    const events = this.#logs.get(logId)?.events;
    for (const [index, json] of texts.entries()) events?.push({ seq: firstSeq + index, json, head: null });
    return textFrames(texts);
  }

  #log(logId: string): StoredLog {
    const log = this.#logs.get(logId);
    if (log === undefined) throw new Error(`The log ${logId} is not open.`);
    return log;
  }
}

/** Stores the events of rooms in memory. They are lost when the process ends. */
export function memoryStorage(): RoomStorage {
  return new MemoryStorage();
}

function headOfStored(event: StoredEvent): { readonly name: string; readonly ts: number } {
  event.head ??= headOf(event.json);
  return event.head;
}
