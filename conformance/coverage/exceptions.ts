import { fileURLToPath } from "node:url";
import { readText } from "../../packages/text-files/decode-text.ts";
import { parseJsonWithComments } from "../../packages/text-files/json-with-comments.ts";
import type { CoverageException } from "./coverage.ts";

const EXCEPTIONS_FILE = fileURLToPath(new URL("../coverage-exceptions.json", import.meta.url));

/** Reads the items that no trace has to exercise, with the reasons. */
export async function readExceptions(): Promise<CoverageException[]> {
  return parseJsonWithComments(await readText(EXCEPTIONS_FILE)) as CoverageException[];
}
