import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { decodeText, TextFileError } from "../../../packages/text-files/decode-text.ts";
import { UsageError } from "../errors.ts";
import { EXIT } from "../exit-codes.ts";

/** Discards what the terminal would echo. */
const NOWHERE = { write: () => true, on: () => undefined, removeListener: () => undefined, columns: 80 };

/**
 * Reads a secret from standard input, without the line end that editors add. On a terminal it asks for one line, and does not show it.
 *
 * @throws UsageError if it is empty
 */
export async function readSecret(question: string): Promise<string> {
  const secret = process.stdin.isTTY ? await askHidden(question) : (await text(process.stdin)).replace(/\r?\n$/, "");
  if (secret === "") throw new UsageError("The value is empty.");
  return secret;
}

async function askHidden(question: string): Promise<string> {
  process.stderr.write(question);
  const terminal = createInterface({ input: process.stdin, output: NOWHERE as unknown as NodeJS.WritableStream, terminal: true });
  try {
    return await new Promise((resolve) => {
      terminal.once("line", resolve);
      terminal.once("SIGINT", () => {
        terminal.close();
        process.stderr.write("\n");
        process.exit(EXIT.interrupted);
      });
      // Ctrl-D.
      terminal.once("close", () => resolve(""));
    });
  } finally {
    terminal.close();
    process.stderr.write("\n");
  }
}

/** Reads a secret without the byte order mark and the line end that editors add. @param option name of the option with the path @throws UsageError */
export function readSecretFile(option: string, path: string): string {
  try {
    return decodeText(readFileSync(path), path).replace(/\r?\n$/, "");
  } catch (error) {
    if (error instanceof TextFileError) throw new UsageError(`--${option}: ${error.message}`);
    throw new UsageError(`--${option}: ${path} cannot be read (${(error as NodeJS.ErrnoException).code}).`);
  }
}
