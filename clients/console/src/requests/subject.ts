import type { DiffBlock, PermissionRequested } from "#sdk";
import { excerptOf } from "./excerpt.ts";

/** Characters that a word of a command may have without quotes. */
const PLAIN = /^[\w@%+=:,./-]+$/;

/** Names of the fields in which tools take the text of a change. Other short values may occur in a file by chance. */
const CHANGE_FIELD = /^(old|new|edits$|content$|text$|file_?text$)/i;

/** Everything that a permission allows. */
export interface Subject {
  /** The whole command, or the title if the input has none. */
  readonly text: string;
  /** The title, if `text` is a command that does not say the same. */
  readonly note: string | null;
  /** The rest of the tool's input, and the files that it works on: names with their values. */
  readonly details: readonly Detail[];
}

export type Detail = readonly [name: string, value: string];

/** Returns what a permission allows. Changes of files that its `content` shows are not repeated. Pure. */
export function subjectOf({
  title,
  input,
  locations = [],
  content = [],
}: Pick<PermissionRequested, "title" | "input" | "locations" | "content">): Subject {
  const diffs = content.filter((block): block is DiffBlock => block.type === "diff");
  const [command, details] = splitInput(withoutChanges(input, diffs));
  const said = command === null || command.includes(title) || title.replaceAll("`", "").replace(/^(Run|Execute) /, "") === command;
  const shown = [title, command ?? "", ...details.map(([, value]) => value), ...diffs.map(({ path }) => path)];
  const files = locations
    .map(({ path, line }) => (line === undefined || diffs.some((diff) => diff.path === path) ? path : `${path}:${line}`))
    .filter((file, index, all) => all.indexOf(file) === index && !shown.some((text) => text.includes(file)));
  return {
    text: command ?? title,
    note: said ? null : title,
    details: files.length === 0 ? details : [...details, ["files", files.join("\n")]],
  };
}

/** Whether a permission can be answered beside others: nothing that it allows is cut, or needs the room of the session's own page. Pure. */
export function isBrief(request: Pick<PermissionRequested, "title" | "input" | "locations" | "content">): boolean {
  const { text, details } = subjectOf(request);
  const whole = [text, ...details.map(([name, value]) => `${name} ${value}`)].join("\n");
  return (request.content ?? []).length === 0 && excerptOf(whole) === whole;
}

/** Returns the command line in the input of a tool; null if there is none. Pure. */
export function commandOf(input: unknown): string | null {
  return splitInput(input)[0];
}

/** Returns the input of a tool without the fields that diffs show. */
function withoutChanges(input: unknown, diffs: readonly DiffBlock[]): unknown {
  if (diffs.length === 0 || typeof input !== "object" || input === null || Array.isArray(input)) return input;
  const texts = diffs.flatMap(({ oldText, newText }) => [oldText ?? "", newText]);
  const isPart = (value: unknown): boolean => {
    if (typeof value === "string") return texts.some((text) => text.includes(value));
    return typeof value === "object" && value !== null ? Object.values(value).every(isPart) : value === false;
  };
  const isPath = (value: string) => diffs.some(({ path }) => path === value);
  const isShown = ([name, value]: [string, unknown]) =>
    CHANGE_FIELD.test(name) && !/path|file$|name/i.test(name)
      ? isPart(value)
      : name !== "command" && typeof value === "string" && value !== "" && (texts.includes(value) || isPath(value));
  return Object.fromEntries(Object.entries(input).filter((field) => !isShown(field)));
}

/** Splits the input of a tool into its command line and everything else. */
function splitInput(input: unknown): [command: string | null, rest: Detail[]] {
  if (input === undefined || input === null) return [null, []];
  if (typeof input !== "object" || Array.isArray(input)) return [null, [["input", written(input)]]];
  const { command, args, ...rest } = input as { command?: unknown; args?: unknown };
  const details = (fields: object): Detail[] => Object.entries(fields).map(([name, value]) => [name, written(value)]);
  // Some agents give the command and its arguments as one list.
  if (Array.isArray(command)) return [command.map(word).join(" "), details(args === undefined ? rest : { args, ...rest })];
  if (typeof command !== "string" || command === "") return [null, details(input)];
  if (Array.isArray(args)) return [[command, ...args.map(word)].join(" "), details(rest)];
  return [command, details(args === undefined ? rest : { args, ...rest })];
}

function written(value: unknown): string {
  return typeof value === "string" ? value : JSON.stringify(value, null, 2);
}

function word(part: unknown): string {
  const text = String(part);
  return PLAIN.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
