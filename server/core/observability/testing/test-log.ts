import { createLogger, type Logger } from "../logger.ts";

/** A line of the log with its fields. */
export interface LogLine extends Record<string, unknown> {
  readonly msg: string;
}

/** Returns a logger that passes warnings and errors to a function. By default it discards them. */
export function testLog(onWarning: (line: LogLine) => unknown = () => undefined): Logger {
  return createLogger("warn", { write: (line) => void onWarning(JSON.parse(line) as LogLine) });
}
