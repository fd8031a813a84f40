import { frameAt } from "../../../event-log/text-frame.ts";
import { wellFormedJson } from "../../../event-log/well-formed-json.ts";
import type { EventSpan } from "./wire.ts";

/** An event that somebody sends. */
export interface DraftEvent {
  readonly event: string;
  /** ID of the user who sends it; `system` for the server. */
  readonly from: string;
  readonly data: unknown;
  /** Additional data, which no schema checks. */
  readonly meta?: object;
  /** ID chosen by the sender. An event with the same sender and ID is not sent again. */
  readonly clientEventId?: string;
}

/** An event of a room. */
export interface RoomEvent extends DraftEvent {
  readonly roomId: string;
  readonly seq: number;
  /** Unix milliseconds. */
  readonly ts: number;
}

/**
 * Reads and writes the JSON of a room's events. Its start is the same for all events of a room, and the fields have a fixed order, so
 * that events can be filtered and converted without parsing them.
 */
export class EventFormat {
  readonly #head: string;
  readonly #headBytes: number;

  constructor(roomId: string) {
    this.#head = `{"type":"room_event","roomId":${JSON.stringify(roomId)},"seq":`;
    this.#headBytes = Buffer.byteLength(this.#head);
  }

  /** @param data JSON @param meta JSON; undefined if there is none */
  write(seq: number, ts: number, { event, from, clientEventId }: DraftEvent, data: string, meta: string | undefined): string {
    let json = `${this.#head}${seq},"ts":${ts},"event":"${event}","from":${JSON.stringify(from)},"data":${data}`;
    if (meta !== undefined) json += `,"meta":${meta}`;
    if (clientEventId !== undefined) json += `,"clientEventId":${JSON.stringify(clientEventId)}`;
    return wellFormedJson(`${json}}`);
  }

  /** Finds the events in a sequence of text frames. */
  spans(frames: Buffer): EventSpan[] {
    const spans: EventSpan[] = [];
    for (let frame = 0; frame < frames.length;) {
      const { start, end } = frameAt(frames, frame);
      const seqAt = start + this.#headBytes;
      const seqEnd = frames.indexOf(COMMA, seqAt);
      const tsAt = seqEnd + TS.length;
      const rest = frames.indexOf(COMMA, tsAt);
      const nameAt = rest + EVENT.length;
      spans.push({
        seq: integerAt(frames, seqAt, seqEnd),
        ts: integerAt(frames, tsAt, rest),
        name: frames.toString("latin1", nameAt, frames.indexOf(QUOTE, nameAt)),
        frame,
        start,
        rest,
        end,
      });
      frame = end;
    }
    return spans;
  }
}

const COMMA = 0x2c;
const QUOTE = 0x22;
const ZERO = 0x30;
const SEQ = ',"seq":';
const TS = ',"ts":';
const EVENT = ',"event":"';

function integerAt(bytes: Buffer, start: number, end: number): number {
  let value = 0;
  for (let at = start; at < end; at++) value = value * 10 + (bytes[at] ?? ZERO) - ZERO;
  return value;
}

/** Name and time of an event, read from its JSON without parsing it. */
export function headOf(json: string): { readonly name: string; readonly ts: number } {
  const tsAt = json.indexOf(TS) + TS.length;
  const nameAt = json.indexOf(EVENT, tsAt) + EVENT.length;
  return { ts: Number(json.slice(tsAt, json.indexOf(",", tsAt))), name: json.slice(nameAt, json.indexOf('"', nameAt)) };
}

/** Number of an event, read from its JSON without parsing it. */
export function seqOf(json: string): number {
  const at = json.indexOf(SEQ) + SEQ.length;
  return Number(json.slice(at, json.indexOf(",", at)));
}

/** Parses the JSON of an event. */
export function parseEvent(json: string, parseJson: (text: string) => unknown = JSON.parse): RoomEvent {
  const { type: _, ...event } = parseJson(json) as RoomEvent & { type: string };
  return event;
}
