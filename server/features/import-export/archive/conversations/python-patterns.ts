import { type Context, createContext, runInContext } from "node:vm";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";

/** Time for one replacement, and for all of an import, in ms. */
const [EACH_MS, TOTAL_MS] = [1000, 30_000];
const SYNTAX: Readonly<Record<string, string>> = { "\\A": "(?<![^])", "\\Z": "(?![^])", "(?P<": "(?<" };
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", "\\": "\\" };

export interface Replacement {
  readonly pattern: string;
  readonly replacement: string;
  /** Whether all matches are replaced, instead of the first. */
  readonly multiple: boolean;
}

/** Runs the regular expressions of canvas edits, which have Python's syntax. They come from the imported file, and so have a deadline. */
export class PythonPatterns {
  #remainingMs: number;
  #context: Context | undefined;

  constructor(totalMs = TOTAL_MS) {
    this.#remainingMs = totalMs;
  }

  /** Returns null if the pattern is invalid, does not match, takes too long or adds too much. */
  replace(text: string, edit: Replacement): string | null {
    if (this.#remainingMs <= 0 || edit.pattern.length > LIMITS.eventBytes) return null;
    this.#context ??= createContext();
    this.#context["run"] = () => replaced(text, edit, "s") ?? replaced(text, edit, "ms");
    const start = performance.now();
    try {
      return runInContext("run()", this.#context, { timeout: Math.ceil(Math.min(EACH_MS, this.#remainingMs)) }) as string | null;
    } catch {
      return null;
    } finally {
      this.#remainingMs -= performance.now() - start;
    }
  }
}

function replaced(text: string, { pattern, replacement, multiple }: Replacement, flags: string): string | null {
  const [prefix = "", inline = ""] = /^\(\?([ims]+)\)/.exec(pattern) ?? [];
  const source = pattern.slice(prefix.length).replace(/\\.|\(\?P</g, (token) => SYNTAX[token] ?? token);
  const pieces = replacement.split(/(\\(?:g<\w+>|[1-9]\d?|[nrt\\]))/);
  let result: string | null = null;
  let end = 0;
  for (const match of text.matchAll(new RegExp(source, [...new Set(`g${flags}${inline}`)].join("")))) {
    result = (result ?? "") + text.slice(end, match.index);
    for (const [index, piece] of pieces.entries()) result += index % 2 === 0 ? piece : expanded(piece, match);
    end = match.index + match[0].length;
    if (result.length > end + LIMITS.eventBytes) return null;
    if (!multiple || end === text.length) break;
  }
  return result === null ? null : result + text.slice(end);
}

/** Returns the text for an escape sequence of a replacement. */
function expanded(sequence: string, match: RegExpExecArray): string {
  const group = sequence.startsWith("\\g<") ? sequence.slice(3, -1) : sequence.slice(1);
  return ESCAPES[sequence.charAt(1)] ?? match.groups?.[group] ?? match[Number(group)] ?? "";
}
