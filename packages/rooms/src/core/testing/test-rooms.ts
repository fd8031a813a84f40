import { onTestFinished } from "vitest";
import { payloads, textFrame } from "../../../../event-log/text-frame.ts";
import { memoryStorage } from "../../memory.ts";
import { Client, type RoomEvent } from "../client.ts";
import { Rooms, type RoomsOptions } from "../rooms.ts";
import type { Notice, Transport, Wire } from "../wire.ts";

/** Messages as they are on `/ws`. */
export const NATIVE: Wire = {
  encode: null,
  notice: (notice) => textFrame(JSON.stringify(notice)),
};

/** Connection that records what it receives. */
export class RecordingTransport implements Transport {
  readonly wire: Wire;
  readonly received: (RoomEvent | Notice)[] = [];
  /** Resolves when the client reads. Set it to delay replays. */
  isReading: Promise<void> = Promise.resolve();
  #outbox: Buffer[] = [];

  constructor(wire = NATIVE) {
    this.wire = wire;
  }

  write(bytes: Buffer): void {
    this.#outbox.push(bytes);
  }

  flush(): void {
    for (const bytes of this.#outbox.splice(0)) for (const json of payloads(bytes)) this.received.push(JSON.parse(json));
  }

  drained(): Promise<void> {
    return this.isReading;
  }

  /** Events that it has received. */
  get events(): RoomEvent[] {
    return this.received.filter((message): message is RoomEvent => "seq" in message && "event" in message);
  }

  /** Notices of a type that it has received. */
  notices<Type extends Notice["type"]>(type: Type): Extract<Notice, { type: Type }>[] {
    return this.received.filter((message): message is Extract<Notice, { type: Type }> => "type" in message && message.type === type);
  }
}

/** Creates rooms that end with the test. Without options, they are in memory. */
export function testRooms(options: Partial<RoomsOptions> = {}): Rooms {
  const rooms = new Rooms({ storage: memoryStorage(), ...options });
  onTestFinished(() => rooms.close());
  return rooms;
}

/** Connects a user. */
export function connect(rooms: Rooms, id: string): { client: Client; transport: RecordingTransport } {
  const transport = new RecordingTransport();
  return { client: Client.connect(rooms, transport, { id }), transport };
}

/** Enters a room, and waits until events are live. */
export async function enter(client: Client, roomId: string, request: { afterSeq?: number; epoch?: string; events?: string[] } = {}) {
  const joined = await client.join({ roomId, ...request });
  await joined.start();
  return joined;
}
