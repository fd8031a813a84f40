/* The rule "explained by the two sides" for one file. Texts have one character for each byte. Pure. */
import { anyOf, linesOf } from "./insertions.ts";
import { followedIn, type RenamesOfLine, renamed } from "./renames.ts";
import { alignedResolutionsOf, type Conflict, resolutionsOf } from "./resolutions.ts";

/** Length of the markers in a merged text. No ordinary line looks like one, as `=======` under a heading would. */
export const MARKER_SIZE = 61;

const marker = (sign: string) => `(?<![^\\n])[${sign}]{${MARKER_SIZE}}(?: [^\\n]*|\\r)?\\n`;
const CONFLICT = new RegExp(`${marker("<")}(.*?)${marker("|")}(.*?)${marker("=")}(.*?)${marker(">")}`, "s");

export function hasConflict(merged: string): boolean {
  return CONFLICT.test(merged);
}

/**
 * Returns the merged text with those changes of a repair that the two sides explain. It equals `repaired` if they explain all of them.
 * A conflict whose resolution they do not explain keeps its markers.
 *
 * @param merged git's merge in the style `diff3`, with markers of `MARKER_SIZE`
 */
export function explainedText(merged: string, repaired: string, renamesOf: RenamesOfLine = () => new Map()): string {
  const follow = followedIn(repaired, renamesOf);
  const [start = "", ...parts] = merged.split(CONFLICT);
  // Git ends each side of a conflict with a line feed, even at the end of a file that has none.
  const ending = parts.at(-1) === "" && /[^\n]$/.test(repaired) ? (merged.endsWith("\r\n") ? "\r\n" : "\n") : "";
  const target = repaired + ending;
  let text = follow(start);
  for (let index = 0; index < parts.length; index += 4) {
    const [ours = "", ancestor = "", theirs = "", rest = ""] = parts.slice(index, index + 4);
    const [conflict, next] = [{ ours, ancestor, theirs }, follow(rest)];
    const variants = [
      { ours: follow(ours), ancestor, theirs: follow(theirs) },
      { ours: renamed(ours, renamesOf), ancestor: renamed(ancestor, renamesOf), theirs: renamed(theirs, renamesOf) },
    ];
    const matcher = anyOf(variants.flatMap((variant) => [resolutionsOf(variant), alignedResolutionsOf(variant)]));
    const found = startsOf(conflict, text, target).flatMap((at) => matcher(target, at).map((end) => ({ at, end })));
    const fitting = found.find(({ end }) => (next === "" ? end === target.length : target.startsWith(next, end))) ?? found[0];
    text += (fitting === undefined ? withMarkers(conflict) : target.slice(fitting.at, fitting.end)) + next;
  }
  return text.endsWith(ending) ? text.slice(0, text.length - ending.length) : text;
}

/** Returns the positions at which a resolution may begin. All but the first are guesses for a file that has new code before it. */
function startsOf({ ours, theirs }: Conflict, before: string, repaired: string): number[] {
  const previous = before.slice(before.lastIndexOf("\n", before.length - 2) + 1);
  const firstLines = [ours, theirs].flatMap((side) => linesOf(side).find((line) => line.trim() !== "") ?? []);
  const guesses = [repaired.indexOf(previous) + previous.length, ...firstLines.map((line) => repaired.indexOf(line))];
  return [before.length, ...guesses].filter((at) => at === 0 || repaired[at - 1] === "\n");
}

function withMarkers({ ours, ancestor, theirs }: Conflict): string {
  return `<<<<<<< approved\n${ours}${ancestor && `||||||| before\n${ancestor}`}=======\n${theirs}>>>>>>> base\n`;
}
