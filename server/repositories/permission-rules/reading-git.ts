import { literalWord } from "./command-line.ts";

/*
 * Recognizes the commands of git that only read the repository. Options are listed one by one, because git accepts abbreviations and
 * bundles of those that write files or start programs. An option belongs here only if it is harmless in every listed subcommand.
 */

export const READING_SUBCOMMANDS: readonly string[] = [
  ...["status", "diff", "log", "show", "blame", "grep"],
  ...["ls-files", "ls-tree", "cat-file", "rev-parse", "rev-list", "merge-base"],
];

const SHORT_OPTION = /^-(?:[abeilmnpqrstuvwzABCEFGMSU]*\d*|L[\d,+]*|uno)$/;
const LONG_OPTIONS: ReadonlySet<string> = new Set(
  `short branch porcelain untracked-files cached staged unmerged others modified deleted stage exclude-standard
  stat numstat shortstat summary name-only name-status diff-filter unified patch no-patch check quiet exit-code word-diff
  ours theirs base cc merge merge-base find-renames no-renames ignore-all-space ignore-space-change no-ext-diff no-textconv color no-color
  oneline graph decorate no-decorate all format pretty date abbrev-commit max-count reverse follow first-parent merges no-merges
  left-right parents count since until author grep line-number ignore-case files-with-matches
  abbrev-ref verify show-toplevel is-ancestor`.split(/\s+/),
);
/** `git diff` also compares files outside of the repository. */
const OUTSIDE_PATH = /^\/|(^|\/)\.\.(\/|$)/;
/** Placeholders of a format that run the program for signatures. */
const SIGNATURE = /%[-+ ]?G/;

/** Whether the words of a simple command only read the repository in the working directory. Pure. */
export function isReadingGit(words: readonly string[]): boolean {
  const [program, ...rest] = words.map(literalWord);
  while (rest[0] === "--no-pager" || (rest[0] === "-C" && rest[1] === ".")) rest.splice(0, rest[0] === "-C" ? 2 : 1);
  const [subcommand, ...args] = rest;
  if (program !== "git") return false;
  if (subcommand === "branch") return args.every((arg) => /^(--show-current|--list|--all|-[arv]+)$/.test(arg ?? ""));
  return READING_SUBCOMMANDS.includes(subcommand ?? "") && args.every((arg) => arg !== null && isReadingArgument(arg));
}

function isReadingArgument(arg: string): boolean {
  if (arg.startsWith("--")) return arg === "--" || (LONG_OPTIONS.has(arg.slice(2).replace(/=.*/s, "")) && !SIGNATURE.test(arg));
  return arg.startsWith("-") ? SHORT_OPTION.test(arg) : !OUTSIDE_PATH.test(arg);
}
