import type { IncomingMessage } from "node:http";
import type { Json } from "../trace/format.ts";

/** Upper bound for the size of a response body, far above any that a check expects. */
const MAX_BODY_BYTES = 256 * 1024 * 1024;

/** Reads the whole response body. @throws Error if the connection breaks, or the body exceeds `MAX_BODY_BYTES` */
export async function readBody(response: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response) {
    bytes += (chunk as Buffer).byteLength;
    // Leaving the loop destroys the response, and with it the connection.
    if (bytes > MAX_BODY_BYTES) throw new Error(`Response body exceeds ${MAX_BODY_BYTES} bytes.`);
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
}

/** Returns the headers with lower-case names. Repeated headers are joined by commas. */
export function headersOf(response: IncomingMessage): Record<string, string> {
  return Object.fromEntries(Object.entries(response.headers).map(([name, value]) => [name, [value].flat().join(", ")]));
}

/** Parses a body as JSON; returns it as text if it is not JSON, and null if it is empty. */
export function jsonOrText(body: Buffer | string): Json {
  if (body.length === 0) return null;
  const text = String(body);
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text;
  }
}
