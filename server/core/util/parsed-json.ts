import { isRecord } from "./is-record.ts";

/** Parses JSON from elsewhere. Returns undefined if it is invalid. */
export function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Parses a JSON object from elsewhere. Returns null if the text is invalid, or another value. */
export function parsedRecord(text: string): Record<string, unknown> | null {
  const value = parsedJson(text);
  return isRecord(value) ? value : null;
}
