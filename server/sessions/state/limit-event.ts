import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { ToolContent } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { withoutMiddle } from "../../../packages/strings/without-middle.ts";
import { MAX_STORED_DEPTH } from "../../core/util/json.ts";
import { isDeeper } from "../../core/util/objects.ts";
import { shortenDiff } from "./diff-sections.ts";

/** Lengths to which texts are truncated in an event that is too large, in UTF-16 units. They are tried in order until the event fits. */
const TEXT_UNITS = [32 * 1024, 4 * 1024, 512] as const;
/** Room for all diffs of an event, as a multiple of that for a text. */
const DIFF_FACTOR = 24;
/** Depth of the texts that are counted before an event is serialized. It reaches those of `content`. */
const COUNTED_DEPTH = 3;
const LEFT_OUT = "[left out: too large]";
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
 * Makes an event fit `eventBytes`. Long texts keep both ends and diffs keep their changes, with a note of how much is missing. If that is
 * not sufficient, whole fields are removed.
 */
export function limitEvent<Event extends DurableEventBody>(event: Event): Event {
  if (jsonSize(event) <= LIMITS.eventBytes) return event;
  if ("output" in event && "content" in event) {
    // `content` holds the same for readers: keep it if truncating `output` is sufficient.
    const readable = { ...event, output: truncateValue(event.output, 0, TEXT_UNITS[0], true) } as Event;
    if (jsonSize(readable) <= LIMITS.eventBytes) return readable;
  }
  let cut = event;
  for (const units of TEXT_UNITS) {
    const fields = Object.entries(event).map(([name, value]) => [name, truncateField(name, value, units)]);
    cut = Object.fromEntries(fields) as Event;
    if (jsonSize(cut) <= LIMITS.eventBytes) return cut;
  }
  const rest: Record<string, unknown> = { ...cut };
  for (const field of FREE_FIELDS) {
    if (!(field in rest)) continue;
    rest[field] = placeholderFor(field, rest[field]);
    if (jsonSize(rest) <= LIMITS.eventBytes) return rest as unknown as Event;
  }
  if ("modes" in rest) rest["modes"] = null;
  return rest as unknown as Event;
}

/** Truncates the text of a turn to both ends that fit into one event, with a note of how much is missing. The log has the whole text. */
export function limitTurnText(text: string): string {
  if (text.length * MAX_ESCAPE_LENGTH <= TEXT_BYTES) return text;
  // Each unit has at least one byte. Measure no more than could fit: measuring a very long text takes seconds.
  let units = Math.min(text.length, TEXT_BYTES);
  for (;;) {
    const kept = truncateText(text, units);
    const bytes = jsonBytes(kept);
    if (bytes <= TEXT_BYTES) return kept;
    units = Math.floor(units * Math.min(TEXT_BYTES / bytes, 0.99));
  }
}

function jsonSize(value: unknown): number {
  // Serializing texts of many megabytes would hold the thread.
  if (textLength(value, COUNTED_DEPTH) > LIMITS.eventBytes) return Number.POSITIVE_INFINITY;
  // Recursive readers would overflow their stack, and an import would reject the event.
  if (isDeeper(value, MAX_STORED_DEPTH)) return Number.POSITIVE_INFINITY;
  const json = JSON.stringify(value);
  return (json.length * 3 + HEAD_BYTES <= LIMITS.eventBytes ? json.length : Buffer.byteLength(json)) + HEAD_BYTES;
}

function textLength(value: unknown, depth: number): number {
  if (typeof value === "string") return value.length;
  if (typeof value !== "object" || value === null || depth === 0) return 0;
  return Object.values(value).reduce((sum: number, item) => sum + textLength(item, depth - 1), 0);
}

function truncateField(name: string, value: unknown, units: number): unknown {
  if (name === "media") return value;
  if (name === "content" && Array.isArray(value)) return truncateContent(value, units);
  return truncateValue(value, 0, units, name === "input" || name === "output");
}

function truncateContent(content: readonly ToolContent[], units: number): ToolContent[] {
  const blocks = bothEnds(content, (text): ToolContent => ({ type: "text", text }));
  const room = Math.floor((units * DIFF_FACTOR) / blocks.filter(({ type }) => type === "diff").length);
  return blocks.map((block) =>
    block.type === "diff"
      ? { ...shortenDiff(block, room), path: truncateText(block.path, units) }
      : (truncateValue(block, 0, units, false) as ToolContent),
  );
}

/** @param isUntyped whether the spec allows any value, so that a list can have a note among its items */
function truncateValue(value: unknown, depth: number, units: number, isUntyped: boolean): unknown {
  if (typeof value === "string") return truncateText(value, units);
  if (typeof value !== "object" || value === null) return value;
  if (depth > LIMITS.jsonDepth) return "[cut]";
  const truncated = (item: unknown) => truncateValue(item, depth + 1, units, isUntyped);
  if (Array.isArray(value)) return (isUntyped ? bothEnds<unknown>(value, String) : value.slice(0, LIST_LENGTH)).map(truncated);
  // Truncated media are useless: keep them whole.
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, name === "media" && !isUntyped ? item : truncated(item)]));
}

function bothEnds<Item>(items: readonly Item[], note: (text: string) => Item): readonly Item[] {
  if (items.length <= LIST_LENGTH) return items;
  return [...items.slice(0, LIST_LENGTH / 2), note(`[${items.length - LIST_LENGTH} items cut]`), ...items.slice(-LIST_LENGTH / 2)];
}

function truncateText(text: string, units: number): string {
  return withoutMiddle(text, units, (omitted) => `… [${omitted} characters cut]\n`);
}

function placeholderFor(name: string, value: unknown): unknown {
  if (!Array.isArray(value) || name === "input" || name === "output") return LEFT_OUT;
  return name === "content" ? [{ type: "text", text: LEFT_OUT }] : [];
}
