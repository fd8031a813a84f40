import type { Readable } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import { OutputThrottle } from "../terminals/output-throttle.ts";

/** Maximum length of a line, in UTF-16 units. The rest is dropped. */
export const MAX_STDERR_LINE_UNITS = 4096;
/** Progress bars end their lines with a carriage return. */
const STDERR_LINE_END = /\r\n|\n|\r/;

/** Reads the lines that an agent writes to its standard error, without empty ones. Resolves when it is closed. */
export async function readStderr(stderr: Readable, take: (line: string) => void): Promise<void> {
  const decoder = new StringDecoder("utf8");
  const throttle = new OutputThrottle();
  let line = "";
  const takeLine = (text: string) => {
    if (text.trim() !== "") take(text.slice(0, MAX_STDERR_LINE_UNITS).trimEnd());
  };
  try {
    for await (const chunk of stderr) {
      const lines = (line + decoder.write(chunk as Buffer)).split(STDERR_LINE_END);
      line = (lines.pop() ?? "").slice(0, MAX_STDERR_LINE_UNITS);
      for (const text of lines) takeLine(text);
      await throttle.read((chunk as Buffer).length);
    }
  } catch {
    // The pipe was closed.
  }
  takeLine(line);
}
