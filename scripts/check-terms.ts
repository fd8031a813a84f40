import { globSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/*
 * Fails when a file has a phrase that the style guide replaces with a standard term. The phrases are read from its tables under
 * "Checked terms" and "Checked words". Part of `npm run lint`.
 */

export const STYLE_GUIDE = "docs/internals/writing-style.md";

const FILES = ["*.md", "{clients,concordance,conformance,deploy,docs,examples,packages,scripts,server,spec}/**/*.{ts,tsx,js,py,tsp,md}"];

/** Files and folders that are not checked. */
const SKIPPED = [
  /(^|\/)(node_modules|_?generated|dist|\.venv)(\/|$)/,
  // Frozen: the data and migrations of releases.
  /(^|\/)(released|storage\/schema\/schema\.ts)(\/|$)/,
  // These quote the phrases.
  /(^|\/)(CHANGELOG\.md|writing-style\.md|check-terms\.test\.ts)$/,
];

/** Source files without tests and their helpers. */
const SOURCE = /^(?!.*(test\.ts$|\/(test|testing|e2e)\/)).*\.(tsx?|js)$/;

/** A row of a table. */
export interface Term {
  readonly standard: string;
  /** Matches the phrases that the standard term replaces. */
  readonly pattern: RegExp;
}

/** A phrase to replace. Lines count from 1. */
export interface Finding {
  readonly line: number;
  readonly phrase: string;
  readonly standard: string;
}

/** Reads the table under a heading. @throws Error if the style guide has none */
export function checkedTerms(styleGuide: string, heading = "Checked terms"): Term[] {
  const section = styleGuide.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const rows = [...section.matchAll(/^\| (.+) \| (.+) \|$/gm)].slice(2);
  if (rows.length === 0) throw new Error(`${STYLE_GUIDE} has no table under "${heading}".`);
  return rows.map(([, standard = "", phrases = ""]) => ({ standard, pattern: patternOf(phrases) }));
}

/** Words match in any case and across the lines of a comment, but not inside a path. A name such as `OLD_…` matches as a prefix. */
function patternOf(cell: string): RegExp {
  const phrases = cell.replaceAll("`", "").split(", ");
  if (cell.startsWith("`")) return new RegExp(`\\b(?:${phrases.join("|").replaceAll("…", "\\w+")})`, "g");
  return new RegExp(`\\b(?<![/-])(?:${phrases.join("|").replaceAll(" ", "\\s+(?:(?:\\*|//) )?")})\\b(?![/-])`, "gi");
}

/** Finds the phrases to replace in a file, in the order of their lines. Spaces and apostrophes may be written as in JSX. */
export function findPhrases(source: string, terms: readonly Term[]): Finding[] {
  const text = source.replaceAll(/\{" "\}|&nbsp;/g, " ").replaceAll("&apos;", "'");
  const findings = terms.flatMap(({ standard, pattern }) =>
    [...text.matchAll(pattern)].map((match) => ({
      line: text.slice(0, match.index).split("\n").length,
      phrase: match[0].replace(/\s[\s*/]*/g, " "),
      standard,
    })),
  );
  return findings.sort((a, b) => a.line - b.line);
}

/** Reduces source code to its lines of comments and the words of its `#private` names. Other names may be published or stored. */
export function privateWords(source: string): string {
  return source.replace(/^(?![ \t]*(\/[/*]|\*)).+$/gm, (line) => (line.match(/#\w+/g) ?? []).join(" ").replace(/[A-Z]/g, " $&"));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const root = fileURLToPath(new URL("../", import.meta.url));
  const read = (path: string): string => readFileSync(`${root}${path}`, "utf8");
  const terms = checkedTerms(read(STYLE_GUIDE));
  const words = checkedTerms(read(STYLE_GUIDE), "Checked words");
  const isSkipped = (path: string): boolean => SKIPPED.some((pattern) => pattern.test(path));
  const paths = globSync(FILES, { cwd: root, exclude: isSkipped }).filter((path) => !isSkipped(path));
  const found = paths.sort().flatMap((path) => {
    const text = read(path);
    const findings = [...findPhrases(text, terms), ...(SOURCE.test(path) ? findPhrases(privateWords(text), words) : [])];
    return findings.map((finding) => ({ path, ...finding }));
  });
  for (const { path, line, phrase, standard } of found) console.error(`${path}:${line}: "${phrase}"; write: ${standard}`);
  if (found.length > 0) {
    console.error(`\n${found.length} phrases to replace. See ${STYLE_GUIDE}.`);
    process.exitCode = 1;
  }
}
