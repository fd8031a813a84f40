import { payloads, textFrames } from "../../../event-log/text-frame.ts";
import { cursorAt } from "../core/cursor.ts";
import { EVENT_PACKET } from "./packets.ts";

/** Maximum number of rooms that a cursor names. Beyond it, events carry none: another break then repeats some, but loses none. */
const MAX_CURSOR_ROOMS = 32;

/**
 * Cursors for the time in which a client catches up in one of several rooms. Events then arrive in another order than they were published,
 * so that the last one does not show what the client has of other rooms. These cursors name the last event of each room instead.
 */
export class CatchUp {
  /** Number of replays that have not ended. */
  replays = 0;
  readonly #position: number;
  /** Cursors of the last events, by epoch. */
  readonly #last = new Map<string, string>();

  /** @param position up to which the client has the events of its live rooms */
  constructor(position: number) {
    this.#position = position;
  }

  /** Replaces the cursors in frames. */
  rewrite(frames: Buffer): Buffer {
    return textFrames(Array.from(payloads(frames), (text) => (text.startsWith(EVENT_PACKET) ? this.#rewrite(text) : text)));
  }

  #rewrite(packet: string): string {
    const end = packet.lastIndexOf(',"');
    const cursor = packet.slice(end + 2, -2);
    this.#last.set(cursor.slice(0, cursor.lastIndexOf(".")), cursor);
    const event = packet.slice(0, end);
    return this.#last.size > MAX_CURSOR_ROOMS ? `${event}]` : `${event},"${cursorAt(this.#position, this.#last.values())}"]`;
  }
}
