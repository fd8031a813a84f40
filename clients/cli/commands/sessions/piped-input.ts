import { fstatSync } from "node:fs";
import type { Readable } from "node:stream";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { decodeUnicode } from "../../../../packages/text-files/decode-text.ts";
import type { Options } from "../../arguments.ts";
import { UsageError } from "../../errors.ts";

/** Time after which the command says what it is waiting for, in ms. */
const NOTICE_MS = 3000;
/**
 * Time in which input has to begin, in ms. A shell's pipe can come from a long test run. A socket comes from a program such as Node.js,
 * which either writes soon or has merely left it open.
 */
const PATIENCE_MS = { pipe: 30 * 60_000, socket: 30_000 };
/** Limits the memory that an endless input takes. */
const MAX_MIB = 64;

export const STDIN_OPTION = {
  stdin: { about: "wait for standard input, however late it begins" },
} as const satisfies Options;

export const PROMPT_HELP =
  "Without PROMPT, or with -, the prompt is read from standard input. With PROMPT, piped input is sent with it. Input that is not " +
  `text, or that is too long for a prompt, is attached as a file of up to ${MAX_MIB} MiB. The command fails if a pipe stays silent for ` +
  `${PATIENCE_MS.pipe / 60_000} minutes, or a socket for ${PATIENCE_MS.socket / 1000} seconds.`;

export interface Prompt {
  readonly text: string;
  /** Input that cannot be part of the text. */
  readonly file?: File;
}

/** Returns the prompt of a command, from its argument and its standard input. @throws UsageError */
export async function readPrompt(argument: string, { stdin: waits }: { stdin: boolean }): Promise<Prompt> {
  const given = argument === "-" ? "" : argument;
  const stats = fstatSync(0);
  // Terminals and other devices have input only on request.
  const hasInput = waits || argument === "-" || !stats.isCharacterDevice();
  const patienceMs = waits || stats.isCharacterDevice() ? null : PATIENCE_MS[stats.isSocket() ? "socket" : "pipe"];
  const notify = (message: string) => process.stderr.write(`${message}\n`);
  const input = hasInput ? await readPipedInput(process.stdin, { patienceMs, notify }) : Buffer.alloc(0);
  const text = given === "" ? decodeUnicode(input) : given;
  if (text === null) throw new UsageError("The prompt on standard input is not text in UTF-8 or UTF-16. Convert it to UTF-8.");
  if (text.trim() === "") throw new UsageError("The prompt is empty.");
  return given === "" ? { text } : withInput(given, input);
}

interface ReadOptions {
  /** Time in which the input has to begin, or null for no limit. */
  readonly patienceMs: number | null;
  readonly notify: (message: string) => void;
}

/** Reads input up to its end. @throws UsageError if it is too large, or does not begin in time */
export async function readPipedInput(input: Readable, { patienceMs, notify }: ReadOptions): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  const notice = setTimeout(notify, NOTICE_MS, "Waiting for the end of standard input … If there is none, add < /dev/null.");
  const deadline = patienceMs === null ? undefined : setTimeout(() => input.destroy(silenceError(patienceMs)), patienceMs);
  try {
    for await (const chunk of input as AsyncIterable<Buffer>) {
      clearTimeout(deadline);
      size += chunk.length;
      if (size > MAX_MIB * 2 ** 20) throw new UsageError(`Standard input exceeds ${MAX_MIB} MiB. Save it in a file, and use --attach.`);
      chunks.push(chunk);
    }
  } finally {
    clearTimeout(notice);
    clearTimeout(deadline);
  }
  return Buffer.concat(chunks);
}

function silenceError(patienceMs: number): UsageError {
  return new UsageError(
    `Standard input was open and silent for ${patienceMs / 1000} s, so no turn has started. ` +
      "If there is no input, close it or add < /dev/null. To wait longer, pass --stdin.",
  );
}

/** Adds input to a prompt: below its text, or as a file if it is too long for that or is not text. Pure. */
export function withInput(prompt: string, input: Buffer): Prompt {
  const asFile = (name: string, type: string) => ({ text: prompt, file: new File([new Uint8Array(input)], name, { type }) });
  const added = decodeUnicode(input)?.trimEnd();
  if (added === undefined) return asFile("stdin.bin", "");
  const text = added === "" ? prompt : `${prompt}\n\n${added}`;
  return added === "" || text.length <= SCALARS.Prompt.maxLength ? { text } : asFile("stdin.txt", "text/plain");
}
