import type { PermissionRequested } from "#sdk";
import { excerptOf } from "./excerpt.ts";

/** Characters that a word of a command may have without quotes. */
const PLAIN = /^[\w@%+=:,./-]+$/;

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
  const [command, rest] = splitInput(input);
  const said = command === null || command.includes(title) || title.replaceAll("`", "").replace(/^(Run|Execute) /, "") === command;
  const details = rest.filter(
    ([, value]) => !content.some((block) => block.type === "diff" && [block.oldText, block.newText].includes(value)),
  );
  const shown = [
    title,
    command ?? "",
    ...details.map(([, value]) => value),
    ...content.map((block) => (block.type === "diff" ? block.path : "")),
  ];
  const files = locations
    .map(({ path, line }) => (line === undefined ? path : `${path}:${line}`))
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
