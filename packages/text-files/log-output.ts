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

/** Stream that writes in the background. It emits `drain` when it has written everything. */
export interface BackgroundStream {
  write(bytes: Buffer): void;
  on(event: "drain", listener: () => void): void;
}

/**
 * Returns the output for a pipe or socket. It writes directly, which costs a fraction of waking a thread. While the reader is behind or
 * gone, the lines go to a stream for the same descriptor.
 *
 * @param descriptor must be in non-blocking mode
 */
export function pipeOutput(descriptor: number, background: BackgroundStream): LogOutput {
  let isBehind = false;
  background.on("drain", () => {
    isBehind = false;
  });
  return {
    write(line) {
      const bytes = Buffer.from(line);
      const written = isBehind ? 0 : tryWrite(descriptor, bytes);
      if (written === bytes.length) return;
      isBehind = true;
      background.write(bytes.subarray(written));
    },
  };
}

/** Returns the number of bytes written; 0 after an error. */
function tryWrite(descriptor: number, bytes: Buffer): number {
  try {
    return writeSync(descriptor, bytes);
  } catch {
    return 0;
  }
}

function reportOf(dropped: number): string {
  return `${JSON.stringify({ level: "warn", time: new Date().toISOString(), dropped, msg: "lines of the log could not be written" })}\n`;
}
