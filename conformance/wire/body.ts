import type { IncomingMessage } from "node:http";
import type { Json } from "../trace/format.ts";

/** Upper bound for the size of a response body, far above any that a check expects. */
const LARGEST_BODY = 256 * 1024 * 1024;

/** Reads the whole response body. @throws Error if the connection breaks, or the body exceeds `LARGEST_BODY` */
export async function bodyOf(response: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += (chunk as Buffer).byteLength;
    // Leaving the loop destroys the response, and with it the connection.
    if (bytes > LARGEST_BODY) throw new Error(`Response body exceeds ${LARGEST_BODY} bytes.`);
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
}

/** Returns the headers with lower-case names. Repeated headers are joined by commas. */
export function headersOf(response: IncomingMessage): Record<string, string> {
  return Object.fromEntries(Object.entries(response.headers).map(([name, value]) => [name, [value].flat().join(", ")]));
}

/** Parses a body as JSON; returns it as text if it is not JSON, and null if it is empty. */
export function jsonOr(body: Buffer | string): Json {
  if (body.length === 0) return null;
  const text = String(body);
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text;
  }
}
