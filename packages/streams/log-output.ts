import { fstatSync, writeSync } from "node:fs";

/** Receives the lines of a log. */
export interface LogOutput {
  write(line: string): void;
}

/**
 * Returns the output for a log that is redirected to a file; null for a pipe or a terminal. While the disk is full, lines are dropped, and
 * the first one afterwards says how many. The stream of pino would throw instead, and then hang at the exit.
 */
export function fileOutput(descriptor: number): LogOutput | null {
  if (!fstatSync(descriptor).isFile()) return null;
  let dropped = 0;
  let endsInLine = false;
  const append = (text: string) => {
    const bytes = Buffer.from(endsInLine ? `\n${text}` : text);
    for (let at = 0; at < bytes.length; endsInLine = at < bytes.length) at += writeSync(descriptor, bytes, at);
  };
  return {
    write(line) {
      try {
        if (dropped > 0) append(reportOf(dropped));
        dropped = 0;
        append(line);
      } catch {
        // There is no other place to report it.
        dropped++;
      }
    },
  };
}

function reportOf(dropped: number): string {
  return `${JSON.stringify({ level: "warn", time: new Date().toISOString(), dropped, msg: "lines of the log could not be written" })}\n`;
}
