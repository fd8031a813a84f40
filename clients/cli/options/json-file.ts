import { readFileSync } from "node:fs";
import { parseExact } from "../../../packages/text-files/exact-json.ts";
import { UsageError } from "../errors.ts";

/** Reads a JSON file as editors save it. @throws UsageError */
export function readJson(path: string): unknown {
  try {
    return parseExact(new TextDecoder("utf-8", { fatal: true }).decode(readFileSync(path)));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (!(error instanceof SyntaxError)) throw new UsageError(`${path} cannot be read (${code}).`);
    // The rest of the message may quote secrets of the file.
    const place = /\((line \d+ column \d+)\)$/.exec(message)?.[1];
    throw new UsageError(`${path} is no valid JSON.${place === undefined ? "" : ` See ${place}.`}`);
  }
}
