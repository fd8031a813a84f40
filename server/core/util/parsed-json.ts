import { LIMITS } from "../../../generated/gateway/limits.ts";
import { isRecord } from "./is-record.ts";
import { exceededBound } from "./json-bounds.ts";
import { parseInSlices } from "./sliced-json.ts";

/** Parses JSON from elsewhere. Returns undefined if it is invalid. */
export function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Parses a JSON object from elsewhere. Returns null if the text is invalid, another value, or has too many values. */
export function parsedRecord(text: string): Record<string, unknown> | null {
  const value = hasTooManyValues(text) ? null : parsedJson(text);
  return isRecord(value) ? value : null;
}

/** Does the same as `parsedRecord`, and lets other work run. */
export async function parsedLargeRecord(text: string): Promise<Record<string, unknown> | null> {
  const value = await parsedLargeJson(text);
  return isRecord(value) ? value : null;
}

/** Parses JSON from elsewhere, and lets other work run. Returns undefined if it is invalid or has too many values. */
export async function parsedLargeJson(text: string): Promise<unknown> {
  const result = await parseInSlices(text, { values: LIMITS.bulkJsonValues, depth: LIMITS.bulkJsonValues });
  return "value" in result ? result.value : undefined;
}

/** Whether JSON exceeds `bulkJsonValues`, so that parsing it would hold up other tenants. */
export function hasTooManyValues(text: string): boolean {
  return exceededBound(text, LIMITS.bulkJsonValues) !== null;
}
