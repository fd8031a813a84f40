import type { DiffBlock } from "../../../generated/gateway/types.ts";
import { withoutMiddle } from "../../../packages/strings/without-middle.ts";

/*
 * Shortens a diff to its changes. A comparison by lines would hold the thread for texts of megabytes, and could not shorten one long
 * line. This one takes linear time, and may take some common text for changed, but never the reverse. All lengths are in UTF-16 units.
 */

/** Length of the common text that ends a change. */
const ANCHOR_UNITS = 64;
/** Number of lines that are kept on each side of a change. */
const CONTEXT_LINES = 3;
/** Bounds for the length of these lines together. Many changes get less context. */
const CONTEXT_UNITS = { min: 40, max: 400 } as const;
/** Room that a change needs with the least context. */
const CHANGE_UNITS = 400;

/** Changes that are close together, with their context. */
export interface DiffSection {
  oldText: string;
  newText: string;
  /** Note on the common text that follows and is left out; empty in the last section. */
  gap: string;
}

/** A common text, and the change that follows it. */
interface Change {
  readonly common: string;
  readonly removed: string;
  readonly added: string;
}

/** Shortens a diff to about `room` for both texts together. Texts that differ still differ afterwards. Pure. */
export function shortenDiff(diff: DiffBlock, room: number): DiffBlock {
  const { oldText, newText } = diff;
  if ((oldText?.length ?? 0) + newText.length <= room) return diff;
  const sections = diffSections(oldText ?? "", newText, room);
  const joined = (side: "oldText" | "newText") => sections.map((section) => section[side] + section.gap).join("");
  return { ...diff, oldText: oldText === null ? null : joined("oldText"), newText: joined("newText") };
}

/** Returns the changes between two texts. If they exceed `room`, the longest lose their middle, and a note says so. Pure. */
export function diffSections(oldText: string, newText: string, room: number): DiffSection[] {
  const changes = findChanges(oldText, newText, room / CHANGE_UNITS);
  const context = Math.min(Math.max(Math.floor(room / changes.length / 10), CONTEXT_UNITS.min), CONTEXT_UNITS.max);
  const share = shareOf(changes, room - 4 * context * changes.length);
  let section: DiffSection = { oldText: "", newText: "", gap: "" };
  const sections = [section];
  const append = (before: string, after = before) => {
    section.oldText += before;
    section.newText += after;
  };
  for (const [index, { common, removed, added }] of changes.entries()) {
    const head = index === 0 ? "" : firstLines(common, context);
    const tail = index === changes.length - 1 ? "" : lastLines(common, context);
    const omitted = common.length - head.length - tail.length;
    if (omitted > ANCHOR_UNITS) {
      append(head);
      section.gap = `${head === "" || head.endsWith("\n") ? "" : "\n"}[… ${omitted} unchanged characters …]\n`;
      section = { oldText: tail, newText: tail, gap: "" };
      sections.push(section);
    } else append(common);
    append(
      withoutMiddle(removed, share, (count) => `\n[… ${count} characters of the old text are not shown …]\n`),
      withoutMiddle(added, share, (count) => `\n[… ${count} characters of the new text are not shown …]\n`),
    );
  }
  return sections;
}

/** The last item has only the common end. What follows `maxCount` changes counts as one. */
function findChanges(oldText: string, newText: string, maxCount: number): Change[] {
  const changes: Change[] = [];
  for (let [before, after] = [oldText, newText]; ;) {
    const start = commonLength(before, after, "start");
    const common = before.slice(0, start);
    [before, after] = [before.slice(start), after.slice(start)];
    if (before === "" && after === "") return [...changes, { common, removed: "", added: "" }];
    const [oldEnd, newEnd] = (changes.length < maxCount ? findAnchor(before, after) : null) ?? [before.length, after.length];
    const shared = commonLength(before.slice(0, oldEnd), after.slice(0, newEnd), "end");
    changes.push({ common, removed: before.slice(0, oldEnd - shared), added: after.slice(0, newEnd - shared) });
    [before, after] = [before.slice(oldEnd - shared), after.slice(newEnd - shared)];
  }
}

/** Returns early positions at which two texts agree again; null if it finds none. */
function findAnchor(before: string, after: string): [number, number] | null {
  for (let reach = ANCHOR_UNITS / 4; reach < 2 * Math.max(before.length, after.length); reach *= 2) {
    const [oldPart, newPart] = [before.slice(0, 2 * reach + ANCHOR_UNITS), after.slice(0, 2 * reach + ANCHOR_UNITS)];
    // The near probes find the end of a long insertion or deletion before they pass the next change.
    for (const at of [ANCHOR_UNITS, reach]) {
      const inNew = findProbe(oldPart, at, newPart);
      if (inNew !== -1) return [at, inNew];
      const inOld = findProbe(newPart, at, oldPart);
      if (inOld !== -1) return [inOld, at];
    }
  }
  return null;
}

/** Finds a piece of a text in another, preferably at the same position, because texts repeat themselves. Returns -1 without a match. */
function findProbe(text: string, at: number, other: string): number {
  const probe = text.slice(at, at + ANCHOR_UNITS);
  if (probe.length < ANCHOR_UNITS) return -1;
  return other.startsWith(probe, at) ? at : other.indexOf(probe);
}

function commonLength(one: string, other: string, side: "start" | "end"): number {
  const max = Math.min(one.length, other.length);
  let length = 0;
  const next = (text: string, step: number) =>
    side === "start" ? text.slice(length, length + step) : text.slice(text.length - length - step, text.length - length);
  for (let step = 4096; step >= 1; step /= 4) {
    while (length + step <= max && next(one, step) === next(other, step)) length += step;
  }
  return length;
}

/** Returns the length to which changed texts must be cut to fit together. Short ones leave their room to the others. */
function shareOf(changes: readonly Change[], room: number): number {
  const lengths = changes.flatMap(({ removed, added }) => [removed.length, added.length]).sort((a, b) => a - b);
  let left = room;
  for (const [index, length] of lengths.entries()) {
    const share = Math.floor(left / (lengths.length - index));
    if (length > share) return Math.max(share, ANCHOR_UNITS);
    left -= length;
  }
  return Number.POSITIVE_INFINITY;
}

/** Returns the rest of the changed line, and the lines after it. */
function firstLines(text: string, units: number): string {
  const lines = text.slice(0, units).split(/(?<=\n)/, CONTEXT_LINES + 1);
  if (lines.length > 1 && !lines.at(-1)?.endsWith("\n")) lines.pop();
  return lines.join("").replace(/[\ud800-\udbff]$/, "");
}

/** Returns the start of the changed line, and the lines before it. */
function lastLines(text: string, units: number): string {
  const lines = text.slice(-units).split("\n");
  return lines
    .slice(Math.max(lines.length - CONTEXT_LINES - 1, lines.length > 2 ? 1 : 0))
    .join("\n")
    .replace(/^[\udc00-\udfff]/, "");
}
