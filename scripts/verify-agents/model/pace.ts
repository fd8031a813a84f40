import type { ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import type { StreamEvent } from "./model-api.ts";

/** Times that the model takes, in ms. */
export interface Pace {
  /** Before the answer to a step. */
  readonly stepMs: number;
  /** Before the answer to a side request, such as that for a title. */
  readonly sideMs: number;
  /** Between the events of a stream. Without it, a stream is sent at once, and its texts are not split. */
  readonly eventMs?: number;
}

export const INSTANT: Pace = { stepMs: 0, sideMs: 0 };

/** A step takes longer than the gateway waits for a silent agent, and a title arrives after the end of a short turn. */
export const REALISTIC: Pace = { stepMs: 2000, sideMs: 5000, eventMs: 100 };

const PIECES = 3;

/** Splits a text into the pieces in which it is streamed. An empty text has none. */
export function piecesOf(text: string, { eventMs }: Pace): string[] {
  const characters = [...text];
  const size = Math.ceil(characters.length / (eventMs === undefined ? 1 : PIECES));
  const pieces: string[] = [];
  while (characters.length > 0) pieces.push(characters.splice(0, size).join(""));
  return pieces;
}

/** Sends server-sent events, until the client disconnects. */
export async function sendStream(response: ServerResponse, events: readonly StreamEvent[], { eventMs }: Pace): Promise<void> {
  response.writeHead(200, { "content-type": "text/event-stream" });
  for (const [index, { name, data }] of events.entries()) {
    if (index > 0 && eventMs !== undefined) await delay(eventMs, undefined, { ref: false });
    if (response.destroyed) return;
    response.write(`${name === undefined ? "" : `event: ${name}\n`}data: ${typeof data === "string" ? data : JSON.stringify(data)}\n\n`);
  }
  response.end();
}
