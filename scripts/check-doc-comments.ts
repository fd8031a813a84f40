import { globSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/*
 * Fails when a doc comment begins with a relative or interrogative pronoun, such as "What every list takes": such a sentence
 * has to be deciphered, and doc comments appear alone in editors and in the API reference. See docs/internals/writing-style.md.
 *
 * Part of `npm run lint`. Give folders to check others than the default: `node scripts/check-doc-comments.ts clients server`.
 */

/** The folders that `npm run lint` checks. */
const FOLDERS = ["clients", "concordance", "conformance", "packages", "scripts", "server", "spec"];

/** Generated and installed files, and the data of releases. */
const SKIPPED = /(^|\/)(node_modules|_?generated|dist|\.venv|released)(\/|$)/;

const NAME_IT = 'name the thing: open a type with a noun phrase ("Pagination parameters."), a function with a verb';

/** A remedy for each word that a doc comment must not begin with. */
const HINTS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(["That", "Those", "What", "Whatever", "Which", "Who", "Whoever", "Whom", "Whose"].map((word) => [word, NAME_IT])),
  How: 'name the quantity or the action ("Interval between heartbeats.", "Retry policy.")',
  When: 'name the time ("Expiry time …"), or begin a condition with "If"',
  Whenever: 'begin a condition with "If"',
  Where: 'name the place ("Folder of the database."), or say "Position of …"',
  Wherever: NAME_IT,
  Why: 'write "Reason for …"',
};

const DOC_COMMENT = /\/\*\*[\s*]*([A-Z][a-z]+)\b/g;
const DOCSTRING = /^[ \t]*[rRuU]?"""\s*([A-Z][a-z]+)\b/gm;

/** A doc comment that begins with one of the words. */
export interface BadOpening {
  line: number;
  word: string;
  hint: string;
}

/** Finds the bad openings in a source file. `path` determines the language. */
export function badOpenings(path: string, source: string): BadOpening[] {
  const openings = source.matchAll(path.endsWith(".py") ? DOCSTRING : DOC_COMMENT);
  return [...openings].flatMap((match) => {
    const word = match[1] ?? "";
    const hint = Object.hasOwn(HINTS, word) ? HINTS[word] : undefined;
    if (hint === undefined) return [];
    const before = source.slice(0, match.index + match[0].length);
    return [{ line: before.split("\n").length, word, hint }];
  });
}

/** Lists the hand-written source files of a folder, relative to `root`. */
export function sourceFiles(root: string, folder: string): string[] {
  const paths = globSync(`${folder}/**/*.{ts,js,mjs,py,tsp}`, { cwd: root, exclude: (path) => SKIPPED.test(path) });
  return paths.filter((path) => !SKIPPED.test(path)).sort();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const root = fileURLToPath(new URL("../", import.meta.url));
  const folders = process.argv.length > 2 ? process.argv.slice(2) : FOLDERS;
  const found = folders
    .flatMap((folder) => sourceFiles(root, folder))
    .flatMap((path) => badOpenings(path, readFileSync(`${root}${path}`, "utf8")).map((opening) => ({ path, ...opening })));
  for (const { path, line, word, hint } of found) console.error(`${path}:${line}: doc comment begins with "${word}"; ${hint}`);
  if (found.length > 0) {
    console.error(`\n${found.length} doc comments to rewrite. See docs/internals/writing-style.md.`);
    process.exitCode = 1;
  }
}
