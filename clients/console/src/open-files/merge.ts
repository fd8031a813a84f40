import { diffArrays } from "diff";
import { DIFF_TIMEOUT_MS } from "./text-file.ts";

/** Result of a merge. */
export interface Merged {
  readonly text: string;
  /** Number of places that have both versions, between the markers of git. */
  readonly conflicts: number;
}

/** Lines that one side has put in the place of those from `from` to before `to`. */
interface Hunk {
  readonly from: number;
  readonly to: number;
  readonly lines: readonly string[];
  readonly isMine: boolean;
}

/** Combines two changes of a text by lines, and drops neither. Pure. */
export function merge(base: string, mine: string, theirs: string): Merged {
  const lines = base.split("\n");
  const hunks = [...hunksOf(lines, mine, true), ...hunksOf(lines, theirs, false)].sort((one, other) => one.from - other.from);
  const parts: (readonly string[])[] = [];
  let [at, conflicts] = [0, 0];
  for (const { from, to, members } of groupsOf(hunks)) {
    const [own = [], other = []] = [true, false].map((side) => members.filter(({ isMine }) => isMine === side));
    const [ownLines, otherLines] = [applied(lines, from, to, own), applied(lines, from, to, other)];
    parts.push(lines.slice(at, from));
    at = to;
    if (own.length === 0) parts.push(otherLines);
    else if (other.length === 0 || JSON.stringify(ownLines) === JSON.stringify(otherLines)) parts.push(ownLines);
    else {
      parts.push(["<<<<<<< yours"], ownLines, ["======="], otherLines, [">>>>>>> workspace"]);
      conflicts++;
    }
  }
  return { text: [...parts, lines.slice(at)].flat().join("\n"), conflicts };
}

function hunksOf(base: string[], text: string, isMine: boolean): Hunk[] {
  const lines = text.split("\n");
  const changes = diffArrays(base, lines, { timeout: DIFF_TIMEOUT_MS });
  if (changes === undefined) return [{ from: 0, to: base.length, lines, isMine }];
  const hunks: Hunk[] = [];
  let at = 0;
  for (const { added, removed, count, value } of changes) {
    const from = at;
    if (!added) at += count;
    if (added || removed) hunks.push({ from, to: at, lines: added ? value : [], isMine });
  }
  return hunks;
}

/** Groups the hunks that overlap or touch, as git does. */
function groupsOf(hunks: readonly Hunk[]): { from: number; to: number; members: Hunk[] }[] {
  const groups: ReturnType<typeof groupsOf> = [];
  for (const hunk of hunks) {
    const last = groups.at(-1);
    if (last === undefined || hunk.from > last.to) groups.push({ from: hunk.from, to: hunk.to, members: [hunk] });
    else {
      last.to = Math.max(last.to, hunk.to);
      last.members.push(hunk);
    }
  }
  return groups;
}

/** Returns a range of the base after the hunks of one side. */
function applied(base: readonly string[], from: number, to: number, hunks: readonly Hunk[]): string[] {
  const changed = hunks.flatMap((hunk, index) => [...base.slice(hunks[index - 1]?.to ?? from, hunk.from), ...hunk.lines]);
  return [...changed, ...base.slice(hunks.at(-1)?.to ?? from, to)];
}
