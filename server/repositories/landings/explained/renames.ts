/* Finds the names that one side has changed, so that a repair may change them in the lines of the other side. Pure. */
import { linesOf } from "./insertions.ts";

/** New names by old ones. */
export type Renames = ReadonlyMap<string, string>;

/** Returns the names that a repair may change in a line. */
export type RenamesOfLine = (line: string) => Renames;

const WORD = /\w+/g;
const KEYWORDS =
  "def|fn|func|function|class|const|let|var|val|fun|type|struct|enum|interface|trait|mod|pub|public|private|protected|static";
/** Ways to declare a name, which is the only group of each. A changed use, such as `equal` to `notEqual`, is no rename. */
const DECLARATIONS = [
  new RegExp(String.raw`\b(?:${KEYWORDS}) (?:[\w<>[\]]+ )*?(\w+)(?= ?[^\w\s]|$| (?:struct|interface|extends|implements)\b)`, "gm"),
  /^func \([^)\n]*\) (\w+)/gm,
  /^[ \t]*(?:(?:module\.)?exports\.|self\.|this\.)?(\w+) *[:=](?!=)/gm,
  /^[ \t]*(?:async )?(\w+)\([^"'`\n]*\{/gm,
  /^\t([A-Z]\w*) +[\w*[]/gm,
];
const STRING_OR_COMMENT = /"[^"\n]*"|'[^'\n]*'|(\/\/|# ).*/g;

/** Returns the declarations of a file that have got a new name, on a line that has not changed otherwise. */
export function renamedDeclarations(before: string, after: string): [string, string][] {
  const [old, present] = [declaredNames(before), declaredNames(after)];
  const [gone, fresh] = [old.difference(present), present.difference(old)];
  const masked = (line: string) => line.replace(WORD, (word) => (gone.has(word) || fresh.has(word) ? "\0" : word));
  const declaring = (text: string, names: Set<string>) => linesOf(text).filter((line) => !declaredNames(line).isDisjointFrom(names));
  if (gone.size === 0 || fresh.size === 0) return [];
  const [oldLines, newLines] = [Map.groupBy(declaring(before, gone), masked), Map.groupBy(declaring(after, fresh), masked)];
  return [...oldLines].flatMap(([shape, lines]) => {
    const others = newLines.get(shape) ?? [];
    return others.length === lines.length ? lines.flatMap((line, index) => changedWords(line, others[index] ?? "")) : [];
  });
}

/** Returns the pairs of words in which two texts differ; none if anything else differs. */
export function changedWords(before: string, after: string): [string, string][] {
  if (before.replace(WORD, "w") !== after.replace(WORD, "w")) return [];
  const words = after.match(WORD) ?? [];
  return (before.match(WORD) ?? []).flatMap((word, index) => (word === words[index] ? [] : [[word, words[index] ?? ""]]));
}

/**
 * Returns the renames that apply in one file. A line that the renaming side has kept means something else by the old name, and so does a
 * file in which the other side already uses the new one.
 *
 * @param sides the renames of each side, with its version of the file and that of the other side
 */
export function renamesInFile(sides: readonly { renames: Renames; own: string; other: string }[]): RenamesOfLine {
  const applying = sides.map(({ renames, own, other }) => {
    const used = new Set(other.replace(STRING_OR_COMMENT, "").match(WORD));
    return { kept: new Set(linesOf(own)), renames: new Map([...renames].filter(([, name]) => !used.has(name))) };
  });
  return (line) => {
    const words = line.match(WORD) ?? [];
    const ofLine = (renames: Renames) => words.flatMap((word) => (renames.has(word) ? [[word, renames.get(word) ?? ""] as const] : []));
    return new Map(applying.flatMap(({ kept, renames }) => (kept.has(line) ? [] : ofLine(renames))));
  };
}

/** Returns a text with all of its renames. */
export function renamed(text: string, renamesOf: RenamesOfLine): string {
  const rename = (line: string, renames: Renames) => line.replace(WORD, (word) => renames.get(word) ?? word);
  return linesOf(text)
    .map((line) => rename(line, renamesOf(line)))
    .join("");
}

/** Returns a function that gives a text those of its renames that a repaired file has. */
export function followedIn(repaired: string, renamesOf: RenamesOfLine): (text: string) => string {
  const present = new Set(linesOf(repaired));
  const byRenamed = Map.groupBy(present, (line) => renamed(line, renamesOf));
  const follow = (line: string) => {
    if (present.has(line)) return line;
    const renames = renamesOf(line);
    const isFollowed = (other: string) => changedWords(line, other).every(([from, to]) => renames.get(from) === to);
    return byRenamed.get(renamed(line, renamesOf))?.find(isFollowed) ?? line;
  };
  return (text) => linesOf(text).map(follow).join("");
}

function declaredNames(text: string): Set<string> {
  return new Set(DECLARATIONS.flatMap((pattern) => [...text.matchAll(pattern)].map(([, name = ""]) => name)));
}
