import type { DiffBlock, PermissionRequested, ToolContent } from "#sdk";
import { shellWord } from "../../packages/strings/shell-words.ts";
import { relativeTitle, type Workspace } from "./workspace-paths.ts";

/** Names of the fields in which tools take the text of a change. Other short values may occur in a file by chance. */
const CHANGE_FIELD = /^(old|new|edits$|content$|text$|file_?text$)/i;

/** Fields beside a command or a plan that do not change what is allowed. */
const INCIDENTAL = new Set(["timeout", "timeout_ms", "yield_time_ms", "max_output_tokens", "planFilePath"]);

/** Everything that a permission allows. */
export interface Subject {
  /** The exact command, or the title if the input has none. */
  readonly text: string;
  readonly isCommand: boolean;
  /** The agent's explanation of a command, unless the command says the same. */
  readonly note: string | null;
  /** The plan that is to be approved, as Markdown. */
  readonly plan: string | null;
  /** The rest of the tool's input, and the files that it works on. */
  readonly details: readonly Detail[];
  /** The preview, without the texts that the other fields have. */
  readonly content: readonly ToolContent[];
}

/** A field of a tool's input: a label and its value. */
type Detail = readonly [name: string, value: string];

type Request = Pick<PermissionRequested, "title" | "kind" | "input" | "locations" | "content">;

/** Returns what a permission allows. Changes of files that its `content` shows are not repeated. Pure. */
export function subjectOf(request: Request, workspace: Workspace): Subject {
  const { title, kind, input, locations = [], content = [] } = request;
  const diffs = content.filter((block) => block.type === "diff");
  const plan = planOf(request);
  const [command, fields] = splitInput(withoutChanges(withoutServer(title, input), diffs, workspace));
  const note = command === null ? null : noteOf(title, command, fields);
  const isOwnFolder = ([name, value]: Field) => name === "cwd" && relativeTitle(written(value), workspace) === ".";
  const isRedundant = ([name, value]: Field) => INCIDENTAL.has(name) || (typeof value === "string" && (value === note || value === plan));
  const rest = fields.filter((field) => !isOwnFolder(field) && !((command ?? plan) !== null && isRedundant(field)));
  // Some agents have the command only in the title.
  const text = command ?? (kind === "execute" ? title : readableTitle(title, diffs, workspace));
  const details = rest.map((field) => detailOf(field, workspace));
  const shown = [text, ...details.map(([, value]) => value), ...diffs.map(({ path }) => path)];
  const files = locations
    .map(({ path, line }) => (line === undefined || diffs.some((diff) => diff.path === path) ? path : `${path}:${line}`))
    .filter((file, index, all) => all.indexOf(file) === index && !shown.some((other) => other.includes(file)));
  return {
    text,
    isCommand: command !== null,
    note,
    plan,
    details: files.length === 0 ? details : [...details, ["Files", files.join("\n")]],
    content: content.filter((block) => block.type === "diff" || (block.type === "text" && block.text !== note && block.text !== plan)),
  };
}

/** Returns the plan for whose approval an agent wants to leave its mode; null for any other call. Pure. */
export function planOf({ kind, input }: { readonly kind?: string; readonly input?: unknown }): string | null {
  const { plan } = fieldsOf(input);
  return kind === "switch_mode" && typeof plan === "string" && plan.trim() !== "" && commandOf(input) === null ? plan : null;
}

/** Returns the title of a tool call with relative paths, and with the names of the files that it changes. Pure. */
export function readableTitle(title: string, diffs: readonly DiffBlock[], workspace: Workspace): string {
  if (diffs.length > 0 && /^Edit(?:ing)? files?$/.test(title)) {
    const paths = new Set(diffs.map(({ path }) => path));
    return `${diffs.every(({ oldText }) => oldText === null) ? "Create" : "Edit"} ${[...paths].join(", ")}`;
  }
  return relativeTitle(title, workspace)
    .replace(/^Read file '([^']+)'$/, "Read $1")
    .replace(/^mcp__(.+?)__/, "$1: ");
}

/** Returns the fields of a value; none if it is not an object. Pure. */
export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : {};
}

/** Returns the command line in the input of a tool; null if there is none. Pure. */
export function commandOf(input: unknown): string | null {
  return splitInput(input)[0];
}

type Field = readonly [name: string, value: unknown];

function noteOf(title: string, command: string, fields: readonly Field[]): string | null {
  const isSame = command.includes(title.replace(/…$/, "")) || title.replaceAll("`", "").replace(/^(Run|Execute) /, "") === command;
  const [, description] = fields.find(([name]) => name === "description") ?? [];
  return !isSame ? readableTitle(title, [], {}) : typeof description === "string" && description !== "" ? description : null;
}

/** Returns the arguments of an MCP tool whose server and name are in the title, as Codex reports it; else the input. */
function withoutServer(title: string, input: unknown): unknown {
  const { server, tool, arguments: given, ...rest } = fieldsOf(input);
  // An argument with the name `command` must not take the place of the title.
  return title === `${written(server)}: ${written(tool)}` && Object.keys(rest).length === 0 && commandOf(given) === null ? given : input;
}

/** Returns the input of a tool without the fields that diffs show. */
function withoutChanges(input: unknown, diffs: readonly DiffBlock[], workspace: Workspace): unknown {
  if (diffs.length === 0 || typeof input !== "object" || input === null || Array.isArray(input)) return input;
  const texts = diffs.flatMap(({ oldText, newText }) => [oldText ?? "", newText]);
  const isPart = (value: unknown): boolean => {
    if (typeof value === "string") return texts.some((text) => text.includes(value));
    return typeof value === "object" && value !== null ? Object.values(value).every(isPart) : value === false;
  };
  const isPath = (value: string) => diffs.some(({ path }) => path === value || path === relativeTitle(value, workspace));
  const isShown = ([name, value]: [string, unknown]) =>
    (CHANGE_FIELD.test(name) && !/path|file$|name/i.test(name)) || value === false
      ? isPart(value)
      : name !== "command" && typeof value === "string" && value !== "" && (texts.includes(value) || isPath(value));
  return Object.fromEntries(Object.entries(input).filter((field) => !isShown(field)));
}

/** Splits the input of a tool into its command line and everything else. */
function splitInput(input: unknown): [command: string | null, rest: Field[]] {
  if (input === undefined || input === null) return [null, []];
  if (typeof input !== "object" || Array.isArray(input)) return [null, [["input", input]]];
  const { command, args, ...rest } = fieldsOf(input);
  const others = Object.entries(args === undefined ? rest : { args, ...rest });
  // Some agents give the command and its arguments as one list.
  if (Array.isArray(command)) return [command.map(word).join(" "), others];
  if (typeof command !== "string" || command === "") return [null, Object.entries(input)];
  return Array.isArray(args) ? [[command, ...args.map(word)].join(" "), Object.entries(rest)] : [command, others];
}

function detailOf([name, value]: Field, workspace: Workspace): Detail {
  const words = name.replace(/(?<=[a-z])[A-Z](?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`).replaceAll("_", " ");
  const label = name === "cwd" ? "Folder" : words.charAt(0).toUpperCase() + words.slice(1);
  return [label, /(?:path|file|cwd|dir)(?:s|name|ectory)?$/i.test(name) ? relativeTitle(written(value), workspace) : written(value)];
}

/** Writes a list or an object with a line for each part. What is nested deeper stays JSON. */
function written(value: unknown): string {
  const part = (inner: unknown) => (typeof inner === "string" && !inner.includes("\n") ? inner : JSON.stringify(inner));
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value !== "object" || value === null) return String(value);
  const lines = Array.isArray(value) ? value.map(part) : Object.entries(value).map(([name, inner]) => `${name}: ${part(inner)}`);
  return lines.length === 0 ? "none" : lines.join("\n");
}

function word(part: unknown): string {
  return shellWord(typeof part === "string" ? part : JSON.stringify(part));
}
