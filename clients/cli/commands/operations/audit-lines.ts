import type { AuditEntry } from "#sdk";
import { changesOf, describeEntry, type ValueChange } from "#sdk/view";
import { oneLine, type Style } from "../../style.ts";

const TIME_LENGTH = 19;
const MAX_ACTOR_WIDTH = 32;
const TEXT_LENGTH = 120;

/** Columns of a list of entries. */
export interface AuditColumns {
  /** Width of the column with the originators. */
  readonly who: number;
  /** Width of the terminal, which limits each line. */
  readonly width: number;
}

/** Returns the columns that suit some entries. Pure. */
export function columnsFor(entries: readonly AuditEntry[], width = Number.POSITIVE_INFINITY): AuditColumns {
  const lengths = entries.map((entry) => oneLine(describeEntry(entry).who, MAX_ACTOR_WIDTH).length);
  return { who: Math.max(3, ...lengths), width };
}

/** Formats the heading of the columns. Pure. */
export function auditHeading({ who }: AuditColumns): string {
  return `${"TIME (UTC)".padEnd(TIME_LENGTH)}  ${"WHO".padEnd(who)}  WHAT`;
}

/** Formats an entry as one line: time, originator, what they did to which resource, and what has changed. Pure. */
export function auditLine(entry: AuditEntry, { who: whoWidth, width }: AuditColumns, style: Style): string {
  const { who, action, resource } = describeEntry(entry);
  const time = entry.time.slice(0, TIME_LENGTH).replace("T", " ");
  const name = oneLine(who, MAX_ACTOR_WIDTH).padEnd(whoWidth);
  const parts: [text: string, look: "bold" | "dim" | "red" | null][] = [
    [time, "dim"],
    [`  ${name}  `, null],
    [oneLine(action, TEXT_LENGTH), entry.type === "access.denied" ? "red" : null],
    [resource === "" ? "" : ` ${oneLine(resource, TEXT_LENGTH)}`, "bold"],
    [changesText(entry), "dim"],
  ];
  let left = width;
  return parts
    .map(([text, look]) => {
      const shown = text.length <= left ? text : `${text.slice(0, Math.max(0, left - 1))}${left > 0 ? "…" : ""}`;
      left -= shown.length;
      return look === null ? shown : style(look, shown);
    })
    .join("")
    .trimEnd();
}

/** Formats the difference. Shows the informative fields of a new resource, and none of a deleted one. */
function changesText(entry: AuditEntry): string {
  if (entry.after === null) return "";
  const isInformative = ({ name, after }: ValueChange) => after !== null && after !== false && !name.endsWith("length");
  const changes = changesOf(entry)
    .filter((change) => entry.before !== null || isInformative(change))
    .map((change) => oneLine(changeText(change), TEXT_LENGTH));
  return changes.length === 0 ? "" : `  ${changes.join(", ")}`;
}

function changeText({ name, before, after }: ValueChange): string {
  const label = name === "" ? "" : `${name}: `;
  if (Array.isArray(before) && Array.isArray(after)) {
    const added = after.filter((item) => !before.includes(item)).map((item) => `+${valueText(item)}`);
    const removed = before.filter((item) => !after.includes(item)).map((item) => `-${valueText(item)}`);
    if (added.length + removed.length > 0) return `${label}${[...added, ...removed].join(" ")}`;
  }
  return before === undefined ? `${label}${valueText(after)}` : `${label}${valueText(before)} → ${valueText(after)}`;
}

function valueText(value: unknown): string {
  if (value === undefined || value === null) return "none";
  if (Array.isArray(value)) return value.length === 0 ? "none" : value.map(valueText).join(" ");
  return typeof value === "string" ? value : JSON.stringify(value);
}
