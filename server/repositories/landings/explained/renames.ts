/* Finds the names that one side has changed, so that a repair may change them in the lines of the other side. Pure. */
import { linesOf } from "./insertions.ts";

/** New names by old ones. */
export type Renames = ReadonlyMap<string, string>;

/** A name that one side has changed. */
export interface Rename {
  readonly from: string;
  readonly to: string;
  /** An inner declaration is indented, like a local variable or a member. */
  readonly of: "path" | "outer declaration" | "inner declaration";
}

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
const STRING = /"[^"\n]*"|'[^'\n]*'|`[^`$\n]*`/g;
const COMMENT = /(?:\/\/|# |\/\*\*|^[ \t]*\* ).*/gm;
/** A name of several words. A single word, such as `all` or `admin`, often means something else in another place. */
const COMPOUND = /[^_]_+[^_]|[a-z\d][A-Z]/;
const IMPORT = /\b(?:import|require|include)\b|^\s*(?:pub )?(?:use|mod|package) |\bfrom ["']|^\t(?:\w+ )?"[^\s/]+\/\S+"$/m;

/** Returns the declarations of a file that have got a new name, on a line that has not changed otherwise. */
export function renamedDeclarations(before: string, after: string): Rename[] {
  const [old, present] = [declaredNames(before), declaredNames(after)];
  const [gone, fresh] = [old.difference(present), present.difference(old)];
  const masked = (line: string) => line.replace(WORD, (word) => (gone.has(word) || fresh.has(word) ? "\0" : word));
  const declaring = (text: string, names: Set<string>) => linesOf(text).filter((line) => !declaredNames(line).isDisjointFrom(names));
  if (gone.size === 0 || fresh.size === 0) return [];
  const [oldLines, newLines] = [Map.groupBy(declaring(before, gone), masked), Map.groupBy(declaring(after, fresh), masked)];
  return [...oldLines].flatMap(([shape, lines]) => {
    const others = newLines.get(shape) ?? [];
    const pairs = others.length === lines.length ? lines.flatMap((line, index) => changedWords(line, others[index] ?? "")) : [];
    return pairs.map(([from, to]): Rename => ({ from, to, of: /^\s/.test(shape) ? "inner declaration" : "outer declaration" }));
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
 * file in which the other side already uses the new one. A declaration is followed in all of a file's code or not at all, because half
 * a rename makes two variables of one.
 *
 * @param sides the renames of each side, with its version of the file and that of the other side
 */
export function renamesInFile(
  sides: readonly { renames: readonly Rename[]; own: string; other: string }[],
  repaired: string,
): RenamesOfLine {
  const applying = sides.map(({ renames, own, other }) => {
    const kept = new Set(linesOf(own));
    const [known, used, members] = [wordsOfCode(own), wordsOfCode(other), new Set(other.match(/(?<=\.|::|->)\w+|\b\w+(?=[:=] ?\S)/g))];
    const left = wordsOfCode(
      linesOf(repaired)
        .filter((line) => !kept.has(line))
        .join(""),
    );
    const isVisible = ({ from, to, of }: Rename) => of !== "inner declaration" || COMPOUND.test(from) || known.has(to) || members.has(from);
    const valid = renames.filter((one) => !used.has(one.to) && isVisible(one) && (one.of === "path" || !left.has(one.from)));
    return { kept, renames: Map.groupBy(valid, ({ from }) => from) };
  });
  return (line) => {
    const words = [...new Set(line.match(WORD))];
    const found = applying.flatMap(({ kept, renames }) => (kept.has(line) ? [] : words.flatMap((word) => renames.get(word) ?? [])));
    return new Map(found.filter((one) => isMeant(one, line)).map(({ from, to }) => [from, to]));
  };
}

/** Whether a word of a line stands for what was renamed, and is not a value. */
function isMeant({ from, of }: Rename, line: string): boolean {
  if (COMPOUND.test(from)) return true;
  if (of === "path") return IMPORT.test(line) || new RegExp(String.raw`\b${from}(?:\.|::)\w`).test(line);
  return new Set(line.replace(STRING, "").match(WORD)).has(from);
}

function wordsOfCode(text: string): Set<string> {
  return new Set(text.replace(STRING, "").replace(COMMENT, "").match(WORD));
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
  // A string may keep the old name, which is then no longer renamed.
  const shapeOf = (line: string) => renamed(line, renamesOf).replace(STRING, (text) => text.replace(WORD, "w"));
  const byShape = Map.groupBy(present, shapeOf);
  const words = wordsOfCode(repaired);
  const follow = (line: string) => {
    if (present.has(line)) return line;
    const renames = renamesOf(line);
    const isFollowed = (other: string) => changedWords(line, other).every(([from, to]) => renames.get(from) === to);
    if (renames.size === 0) return line;
    // A formatter may have wrapped the line. The fix command can only reproduce that from the new names.
    const isReplaced = [...renames].every(([from, to]) => !words.has(from) && words.has(to));
    return byShape.get(shapeOf(line))?.find(isFollowed) ?? (isReplaced ? renamed(line, renamesOf) : line);
  };
  return (text) => linesOf(text).map(follow).join("");
}

function declaredNames(text: string): Set<string> {
  return new Set(DECLARATIONS.flatMap((pattern) => [...text.matchAll(pattern)].map(([, name = ""]) => name)));
}
