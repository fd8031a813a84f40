import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";

/** Lengths to which texts are truncated in an event that is too large, in UTF-16 units. They are tried in order until the event fits. */
const TEXT_UNITS = [32 * 1024, 4 * 1024, 512] as const;
/** Length to which lists are truncated in an event that is too large. */
const LIST_LENGTH = 200;
/** Reserved for the fields that the log adds. */
const HEAD_BYTES = 256;
/** Maximum size of the text in an event whose other fields are small. */
const TEXT_BYTES = LIMITS.eventBytes - 16 * HEAD_BYTES;
/** Maximum size of a UTF-16 unit in JSON, in bytes. */
const MAX_ESCAPE_LENGTH = 6;

/** Fields with content of the agent. If truncation is not sufficient, they are removed in this order until the event fits. */
const FREE_FIELDS = [
  "input",
  "output",
  "content",
  "text",
  "delta",
  "data",
  "message",
  "entries",
  "locations",
  "commands",
  "options",
] as const;

/**
 * Makes an event fit `eventBytes`: truncates long texts, with a note of how much is missing, and then removes whole fields if
 * necessary.
 */
export function limitEvent<Event extends DurableEventBody>(event: Event): Event {
  if (jsonSize(event) <= LIMITS.eventBytes) return event;
  if ("output" in event && "content" in event) {
    // `content` holds the same for readers: keep it if truncating `output` is sufficient.
    const readable = { ...event, output: truncateValue(event.output, 0, TEXT_UNITS[0]) } as Event;
    if (jsonSize(readable) <= LIMITS.eventBytes) return readable;
  }
  let cut = event;
  for (const units of TEXT_UNITS) {
    cut = truncateValue(event, 0, units) as Event;
    if (jsonSize(cut) <= LIMITS.eventBytes) return cut;
  }
  const rest: Record<string, unknown> = { ...cut };
  for (const field of FREE_FIELDS) {
    if (!(field in rest)) continue;
    rest[field] = placeholderFor(rest[field]);
    if (jsonSize(rest) <= LIMITS.eventBytes) return rest as unknown as Event;
  }
  if ("modes" in rest) rest["modes"] = null;
  return rest as unknown as Event;
}

/** Truncates the text of a turn to what fits into one event, with a note of how much is missing. The log has the whole text. */
export function limitTurnText(text: string): string {
  if (text.length * MAX_ESCAPE_LENGTH <= TEXT_BYTES) return text;
  // Each unit has at least one byte. Measure no more than could fit: measuring a very long text takes seconds.
  let end = Math.min(text.length, TEXT_BYTES);
  for (let bytes = jsonBytes(text.slice(0, end)); bytes > TEXT_BYTES; bytes = jsonBytes(text.slice(0, end))) {
    end = Math.floor(end * Math.min(TEXT_BYTES / bytes, 0.99));
  }
  return end === text.length ? text : truncateAt(text, end);
}

function jsonSize(value: unknown): number {
  let json: string;
  try {
    json = JSON.stringify(value);
  } catch {
    // The value is nested too deeply for JSON.stringify.
    return Number.POSITIVE_INFINITY;
  }
  return (json.length * 3 + HEAD_BYTES <= LIMITS.eventBytes ? json.length : Buffer.byteLength(json)) + HEAD_BYTES;
}

function truncateValue(value: unknown, depth: number, units: number): unknown {
  if (typeof value === "string") return value.length <= units ? value : truncateAt(value, units);
  if (typeof value !== "object" || value === null) return value;
  if (depth > LIMITS.jsonDepth) return "[cut]";
  if (Array.isArray(value)) return value.slice(0, LIST_LENGTH).map((item) => truncateValue(item, depth + 1, units));
  // Truncated media are useless: keep them whole.
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, name === "media" ? item : truncateValue(item, depth + 1, units)]),
  );
}

/** Truncates a text between code points, and appends a note of how much is missing. */
function truncateAt(text: string, units: number): string {
  const end = (text.charCodeAt(units - 1) & 0xfc00) === 0xd800 ? units - 1 : units;
  return `${text.slice(0, end)}… [${text.length - end} characters cut]`;
}

function placeholderFor(value: unknown): unknown {
  if (Array.isArray(value)) return [];
  return "[left out: too large]";
}
