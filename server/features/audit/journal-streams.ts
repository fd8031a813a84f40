import type { HttpContext } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { ALONE, type Gateways } from "../../core/util/gateways.ts";
import { type EventStream, sse } from "../../sessions/api/event-stream.ts";
import type { EventStreams } from "../../sessions/api/event-streams.ts";
import type { EntryFilter, EntryScope, JournalReader, JournalRow } from "./journal-reader.ts";

const PAGE = 200;

/** Entries of a stream. */
export interface StreamedEntries {
  readonly tenantId: string;
  readonly filter: EntryFilter;
  /** Returns what the client may read now. */
  readonly scope: () => EntryScope;
  /** Returns the JSON of an entry. */
  readonly serialize: (row: JournalRow) => string;
}

/** Streams journals as server-sent events. */
export class JournalStreams {
  readonly #reader: JournalReader;
  readonly #storage: Pick<Storage, "onEntries">;
  readonly #streams: EventStreams;
  readonly #gateways: Pick<Gateways, "sync">;

  constructor(reader: JournalReader, storage: Pick<Storage, "onEntries">, streams: EventStreams, gateways: Pick<Gateways, "sync"> = ALONE) {
    this.#gateways = gateways;
    this.#reader = reader;
    this.#storage = storage;
    this.#streams = streams;
  }

  /**
   * Opens a stream of entries. It ends like that of a session.
   *
   * @param lastEventId position of the last entry that the client has received; undefined to start with the next new one
   * @throws GatewayError COMPACTED if it cannot continue from there without a gap
   */
  async open(
    entries: StreamedEntries,
    lastEventId: string | undefined,
    response: Pick<HttpContext, "closed" | "end" | "logger">,
  ): Promise<AsyncIterable<string>> {
    const { tenantId } = entries;
    let position =
      lastEventId === undefined ? (await this.#reader.ends(tenantId)).newest : await resumeFrom(this.#reader, tenantId, lastEventId);
    return this.#streams.openFrom(response, (stream) => {
      const delivery = new Delivery(async () => {
        position = await this.#deliver(stream, entries, position, response.closed);
      });
      const deliver = () =>
        delivery.run().catch((error: unknown) => {
          response.logger().error({ error }, "streaming the journal failed");
          void stream.end();
        });
      let leave: () => void = () => undefined;
      return {
        join: () => {
          leave = this.#storage.onEntries((changed) => {
            if (changed === tenantId) void deliver();
          });
        },
        start: async () => {
          // Before the first entry, a client needs the position to continue without a gap after a disconnect.
          const first = await this.#positionEvent(tenantId, position);
          void deliver();
          return first;
        },
        leave: () => leave(),
      };
    });
  }

  /** Sends the entries after a position until the response is closed. Returns the position of the last one. */
  async #deliver(stream: EventStream, entries: StreamedEntries, after: number, closed: AbortSignal): Promise<number> {
    const { tenantId, filter, scope, serialize } = entries;
    for (let position = after; ;) {
      const options = { ...filter, scope: scope(), order: "oldest", start: position, limit: PAGE } as const;
      const { rows, reached, isComplete } = await this.#reader.read(tenantId, options);
      // The rows may be newer than the end of the caller's access at another gateway.
      if (rows.length > 0) await this.#gateways.sync();
      for (const row of rows) stream.push(`id: ${positionText(row)}\n${sse(row.type, serialize(row))}`);
      if (reached > (rows.at(-1)?.sequence ?? position)) stream.push(await this.#positionEvent(tenantId, reached));
      position = reached;
      if (isComplete || closed.aborted) return position;
      await stream.drained();
    }
  }

  /** Returns an event that only moves the position of the client. */
  async #positionEvent(tenantId: string, sequence: number): Promise<string> {
    return `id: ${positionText({ sequence, id: await this.#reader.idOf(tenantId, sequence) })}\n\n`;
  }
}

/** Runs a function again if it is requested while it is running. */
class Delivery {
  readonly #task: () => Promise<void>;
  #running = false;
  #again = false;

  constructor(task: () => Promise<void>) {
    this.#task = task;
  }

  async run(): Promise<void> {
    this.#again = true;
    if (this.#running) return;
    this.#running = true;
    try {
      while (this.#again) {
        this.#again = false;
        await this.#task();
      }
    } finally {
      this.#running = false;
    }
  }
}

/** Formats the position of an entry as `JournalPosition`. */
function positionText({ sequence, id }: { readonly sequence: number; readonly id: string | null }): string {
  return id === null ? String(sequence) : `${sequence}:${id}`;
}

/**
 * Returns the number of the entry at a position from which a client continues. Whether an entry was added before or after a restored
 * backup is only visible in its ID, because the numbers are given again.
 *
 * @param position a valid `JournalPosition`
 * @throws GatewayError COMPACTED if entries after the position were removed, or if the journal was restored from a backup since
 */
async function resumeFrom(reader: Pick<JournalReader, "ends" | "idOf">, tenantId: string, position: string): Promise<number> {
  const [number = "", id] = position.split(":");
  const sequence = Number(number);
  if (sequence === 0) return 0;
  const { oldest, newest } = await reader.ends(tenantId);
  if (sequence < oldest - 1) {
    throw new GatewayError("COMPACTED", `The entries up to ${oldest - 1} were removed. Read the journal from the beginning.`);
  }
  const isOfThisJournal = async () => id === undefined || sequence < oldest || (await reader.idOf(tenantId, sequence)) === id.toLowerCase();
  if (sequence > newest || !(await isOfThisJournal())) {
    // Which entries the client lacks is unknown, so none may be skipped silently.
    const message = `The journal was restored from a backup, and has other entries from ${Math.min(sequence, newest + 1)} on or earlier.`;
    throw new GatewayError("COMPACTED", `${message} Read them, and continue after the last one.`);
  }
  return sequence;
}
