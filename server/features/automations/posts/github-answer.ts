import type { GithubResults } from "../../../../generated/gateway/types.ts";

/** A line that names labels. Agents add emphasis to what they were asked for. */
const LABEL_LINE = /^[\s*_`>#-]*labels?[*_`]*:(.*)$/i;
const DECORATION = /^[\s*_`"'[]+|(?<![\s*_`"'\].])[\s*_`"'\].]+$/g;
/** Separators of labels, in the order in which they are tried: the name of a label may contain them, too. */
const SEPARATORS = [/,/, /;/, /^and /, / and /, /` +`/];
/** Length beyond which a line is not a list of labels. */
const MAX_LINE = 3000;

/** An answer, and the labels that it names. */
export interface LabelledAnswer {
  /** The answer without its line of labels, unless it has no other. */
  readonly text: string;
  /** As the automation spells them. */
  readonly labels: string[];
  /** Names that the automation does not permit. */
  readonly others: string[];
}

/** Returns the paragraph that explains to the agent what becomes of its answer; empty if nothing is posted. Pure. */
export function githubRule(github: GithubResults | undefined): string {
  if (github === undefined) return "";
  const { post, labels } = github;
  const rules = [
    post === "pullRequest" &&
      "Your changes become a pull request: do not push them. Begin your last message with its title, in one line; the rest is its description.",
    (post === "comment" || post === "review") && `Your last message is posted at GitHub as a ${post}: do not post it yourself.`,
    labels !== undefined &&
      `End your last message with a line that begins with "Labels:" and lists those that apply of: ${labels.join(", ")}`,
  ];
  return `\n\n${rules.filter((rule) => rule !== false).join(" ")}`;
}

/** Reads the labels in the last line of an answer, or else in its first one. Other lines may quote strangers. Pure. */
export function readLabels(answer: string, permitted: readonly string[] | undefined): LabelledAnswer {
  const lines = answer.trim().split(/\r?\n/);
  const place = [lines.length - 1, 0].find((index) => (lines[index] ?? "").length < MAX_LINE && LABEL_LINE.test(lines[index] ?? ""));
  if (permitted === undefined || place === undefined) return { text: answer.trim(), labels: [], others: [] };
  const isPermitted = (name: string) => permitted.some((label) => plain(label) === name);
  const split = (names: string[], separator: RegExp) =>
    names.flatMap((name) => (isPermitted(name) ? name : name.split(separator).map(plain)));
  const names = SEPARATORS.reduce(split, [plain(LABEL_LINE.exec(lines[place] ?? "")?.[1] ?? "")]);
  return {
    text: lines.toSpliced(place, 1).join("\n").trim() || answer.trim(),
    labels: [...new Set(permitted)].filter((label) => names.includes(plain(label))),
    others: [...new Set(names)].filter((name) => name !== "" && name !== "none" && !isPermitted(name)),
  };
}

function plain(name: string): string {
  return name.replace(DECORATION, "").toLowerCase();
}
