import type { Logger } from "../../core/observability/logger.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";

const LEVELS = ["warn", "error", "fatal"] as const;

/** Forwards a log line of the embedded Concordance to the gateway's log. */
export function logChildLine(log: Logger, line: string): void {
  const entry = parsedRecord(line);
  if (entry === null) {
    // A line that is not JSON explains why the process could not start.
    log.warn({ concordance: line }, "embedded Concordance log output");
    return;
  }
  const { level, time: _time, msg, ...facts } = entry;
  const known = LEVELS.find((name) => name === level);
  if (known !== undefined) log[known]({ concordance: facts }, String(msg));
}
