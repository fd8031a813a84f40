import { parseExact } from "../../../../packages/json/exact-json.ts";

/** Returns the data that somebody has typed: JSON as it is, and other text as `{ text }`. Pure. @throws Error for broken JSON */
export function readEventData(typed: string): unknown {
  const trimmed = typed.trim();
  if (trimmed === "") return null;
  try {
    return parseExact(trimmed);
  } catch (cause) {
    if (/^[{[]/.test(trimmed)) throw new Error("The data begins like JSON, but is not valid.", { cause });
    return { text: trimmed };
  }
}

/** Returns the text of data that consists of nothing else; otherwise null. Pure. */
export function plainText(data: unknown): string | null {
  if (typeof data !== "object" || data === null || !("text" in data) || Object.keys(data).length > 1) return null;
  return typeof data.text === "string" ? data.text : null;
}
