import type { Logger } from "../../core/observability/logger.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";

/** Forwards a line of the identity process to the gateway's log. */
export function logIdentityLine(log: Logger, line: string): void {
  const { level, msg } = parsedRecord(line) ?? {};
  // A line that is not JSON explains why the process could not start.
  if (msg === undefined) log.warn({ identity: line }, "identity process log output");
  else if (level === "error") log.error({ identity: msg }, "identity process reported an error");
  else log.warn({ identity: msg }, "identity process reported a problem");
}
