import type { AgentPermission } from "../../agents/runtime/agent-runtime.ts";
import { isRecord } from "../../core/util/objects.ts";

/* Reads the command of a request for permission. All functions are pure. */

/** A command without operators. */
export interface SimpleCommand {
  /** The operator before it; empty for the first command of a line. */
  readonly operator: string;
  /** Its words, with their quotes. */
  readonly words: readonly string[];
}

/** Maximum length of a line that is split, in UTF-16 units. */
const MAX_LINE = 2000;
/** Fields of an input that give a command no further rights. */
const PLAIN_FIELDS: readonly string[] = ["command", "cwd", "description", "timeout", "run_in_background"];
/** The next operator or word of a command line. There is none for redirections, substitutions, variables, escapes and comments. */
const TOKEN = /[ \t]*(?:(&&|\|\||[;|\n])|2>&1(?=[\s;|&]|$)|((?:[\p{L}\p{N}_@%+=:,./*?~^-]|'[^']*(?<!\\)'|"[^"$`\\!]*")+))/uy;
/** Gemini CLI's note on a command, with its folder. The model chooses the folder and the description, so a further `]` is ambiguous. */
const GEMINI_NOTE = /^\[(?:current working directory|in) ([^\]]*)\](?: \([^\]]*\))?$/;
export const RELATIVE_FOLDER = /^(?![/-]|.*\.\.)[\w@./-]+$/;
/** Commands that only shorten their input. */
export const FILTER = /^(?:(?:head|tail|wc)(?: -[nlc]| -?\d+)*|grep(?: -[iEFvcn]+| -[ABC] ?\d+)* (?:\w+|'[^'-][^']*'|"[^"-][^"]*"))$/;

/**
 * Returns the command of a request that asks only to run it in the workspace; otherwise null.
 *
 * @param folders the permitted working directories, relative to the workspace
 */
export function plainCommand(request: AgentPermission, workspace: string, folders = RELATIVE_FOLDER): string | null {
  const input = request.input ?? geminiInput(request);
  if (request.kind !== "execute" || !isRecord(input)) return null;
  const { command, cwd = "." } = input;
  const isPlain = Object.entries(input).every(([name, value]) => PLAIN_FIELDS.includes(name) || value === false);
  const isInside = typeof cwd === "string" && folders.test(portable(cwd, workspace));
  return isPlain && isInside && typeof command === "string" ? portable(command, workspace).trim() : null;
}

/** Returns the input of a command of Gemini CLI, which reports only a title and a note; null for any other request. */
function geminiInput({ toolCallId, title, content = [], options }: AgentPermission): { command: string; cwd: string } | null {
  // A request to widen Gemini's own sandbox differs only in that it lacks this option.
  const isCommand = toolCallId?.startsWith("run_shell_command") && options.some(({ optionId }) => optionId === "proceed_always");
  const [note, ...others] = content;
  const cwd = isCommand && note?.type === "text" && others.length === 0 ? GEMINI_NOTE.exec(note.text)?.[1] : undefined;
  return cwd === undefined ? null : { command: title, cwd };
}

/** Splits a command line into its simple commands. Returns none if it has any other syntax, whose effect is not evident. */
export function simpleCommands(line: string): SimpleCommand[] {
  const commands: { operator: string; words: string[] }[] = [{ operator: "", words: [] }];
  if (line.length > MAX_LINE) return [];
  for (let at = 0; at < line.length; at = TOKEN.lastIndex) {
    TOKEN.lastIndex = at;
    const [token, operator, word] = TOKEN.exec(line) ?? [];
    if (token === undefined) return [];
    // A line break after an operator continues the line.
    if (operator !== undefined && commands.at(-1)?.words.length !== 0) commands.push({ operator, words: [] });
    if (word !== undefined) commands.at(-1)?.words.push(word);
  }
  return commands.filter(({ words }) => words.length > 0);
}

/** Returns a word as its program receives it; null if the shell could replace it by names of files. */
export function literalWord(word: string): string | null {
  const quoted = /'([^']*)'|"([^"]*)"/g;
  return /^[~^=]|[*?]/.test(word.replace(quoted, "")) ? null : word.replace(quoted, "$1$2");
}

/** Replaces the path of the workspace by `.`, because each session has another one. */
export function portable(text: string, workspace: string): string {
  const path = workspace.replace(/[^\w/]/g, "\\$&");
  return text.replace(new RegExp(`(?<=^|[\\s"'=])${path}(?=$|[\\s"'/;])`, "g"), ".");
}
