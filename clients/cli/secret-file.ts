import { readFileSync } from "node:fs";
import { decodeText, TextFileError } from "../../packages/text-files/decode-text.ts";
import { UsageError } from "./errors.ts";

/** Reads a secret without the byte order mark and the line end that editors add. @param option name of the option with the path @throws UsageError */
export function readSecretFile(option: string, path: string): string {
  try {
    return decodeText(readFileSync(path), path).replace(/\r?\n$/, "");
  } catch (error) {
    if (error instanceof TextFileError) throw new UsageError(`--${option}: ${error.message}`);
    throw new UsageError(`--${option}: ${path} cannot be read (${(error as NodeJS.ErrnoException).code}).`);
  }
}
