import { readText, TextFileError } from "../../../packages/text-files/decode-text.ts";
import { parseJsonWithComments } from "../../../packages/text-files/json-with-comments.ts";
import { ConfigError } from "./environment.ts";

/**
 * Reads the text of a file that an environment variable names.
 *
 * @throws ConfigError
 */
export async function readSettingsFile(variable: string, path: string): Promise<string> {
  try {
    return await readText(path);
  } catch (error) {
    if (error instanceof TextFileError) throw new ConfigError([`${variable}: ${error.message}`]);
    const reason = (error as NodeJS.ErrnoException).code ?? String(error);
    throw new ConfigError([`${variable}: ${path} cannot be read (${reason}). Set it to an existing file, or remove the variable.`]);
  }
}

/**
 * Parses such a file as JSON with comments. Pure.
 *
 * @throws ConfigError
 */
export function parseSettingsFile(variable: string, text: string, path: string): unknown {
  try {
    return parseJsonWithComments(text, path);
  } catch (error) {
    throw new ConfigError([`${variable}: ${(error as Error).message}`]);
  }
}
