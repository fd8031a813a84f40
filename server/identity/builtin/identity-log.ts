import type { Logger } from "../../core/observability/logger.ts";
import { isRecord } from "../../core/util/is-record.ts";

/** Forwards a line of the identity process to the gateway's log. */
export function logIdentityLine(log: Logger, line: string): void {
  const { level, msg } = entryOf(line);
  // A line that is not JSON explains why the process could not start.
  if (msg === undefined) log.warn({ identity: line }, "identity process log output");
  else if (level === "error") log.error({ identity: msg }, "identity process reported an error");
  else log.warn({ identity: msg }, "identity process reported a problem");
}

function entryOf(line: string): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(line);
    return isRecord(value) ? value : {};
  } catch {
    return {};
  }
}
