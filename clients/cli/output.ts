import { once } from "node:events";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { columns } from "../../packages/strings/columns.ts";
import { wrapMessage } from "../../packages/strings/wrap-text.ts";
import { EXIT, type ExitCode } from "./exit-codes.ts";
import { coloured, harmless, marked, plain, type Style } from "./style.ts";

/** Outcome of a command: `json` for programs, the texts for people. */
export interface Result {
  /** Standard output with `--json`. */
  readonly json?: unknown;
  /** Standard output without `--json`. */
  readonly text?: string;
  /** Standard error without `--json`, before the text. */
  readonly note?: string;
  /** Standard error without `--json`, after the text. */
  readonly footer?: string;
  /** Standard error in both cases, at the end. */
  readonly warning?: string;
  /** Default: `EXIT.done`. */
  readonly exitCode?: ExitCode;
}

/** Prints the outcome of a command. */
export function printResult({ json, text, note, footer, warning }: Result, isJson: boolean): void {
  if (!isJson) {
    if (note !== undefined) printMessage(note);
    if (text !== undefined) print(text);
    if (footer !== undefined) printMessage(footer);
  } else if (json !== undefined) printJson(json);
  if (warning !== undefined) printMessage(warning);
}

/** Returns the result of a command that lists items in a table. @param none note in place of an empty table */
export function listing<Item>(
  items: readonly Item[],
  headings: readonly string[],
  rowOf: (item: Item) => readonly string[],
  none?: string,
): Result {
  if (items.length === 0 && none !== undefined) return { json: items, note: none };
  return { json: items, text: columns([headings, ...items.map(rowOf)], process.stdout.columns) };
}

/** Prints an item of a stream as a line, by default of JSON. Waits for a slow reader, as there may be many. */
export async function printEach<Item>(item: Item, format: (item: Item) => string = JSON.stringify): Promise<void> {
  if (!process.stdout.write(`${format(item)}\n`)) await once(process.stdout, "drain");
}

/** Prints a value as JSON. */
export function printJson(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value, null, 2)}\n`);
}

/** Prints a line. */
export function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Prints a message on standard error. On a terminal, it is wrapped between words. */
export function printMessage(text: string): void {
  process.stderr.write(`${wrapMessage(text, process.stderr.columns)}\n`);
}

/** Ends the process after an error of standard output: quietly if its reader has closed it, as `head` does. */
export function endAfter(error: NodeJS.ErrnoException): void {
  if (error.code !== "EPIPE") process.stderr.write(`The output cannot be written: ${error.message}\n`);
  process.exit(error.code === "EPIPE" ? EXIT.brokenPipe : EXIT.failed);
}

/** Returns the style for a stream: colours only on a terminal that has them, and not if NO_COLOR is set. */
export function styleOf(stream: NodeJS.WriteStream): Style {
  return stream.isTTY && stream.hasColors() ? coloured : plain;
}

/** Returns a text written by users or agents as it can be printed: on a terminal without control characters, elsewhere unchanged. */
export function printable(text: string, stream: NodeJS.WriteStream = process.stdout): string {
  return stream.isTTY ? harmless(text) : text;
}

/** Like `printable`, but marks control characters instead of removing their sequences. */
export function reviewable(text: string): string {
  return process.stdout.isTTY ? marked(text) : text;
}

/**
 * Prints the text of a response. On a terminal, what users and agents wrote must not control it.
 *
 * @param forTerminal makes the text safe
 */
export async function printBody(response: Response, forTerminal: (text: string) => string = harmless): Promise<void> {
  if (process.stdout.isTTY) print(forTerminal(await response.text()));
  else if (response.body !== null) await pipeline(Readable.fromWeb(response.body as ReadableStream), process.stdout, { end: false });
}
