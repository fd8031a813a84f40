import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { signalGroup } from "../../server/agents/process/process-group.ts";
import type { RowResult } from "./result.ts";

const STOP_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * Runs a row in its own process, so that rows do not share a heap. However the row ends, its process group is killed and its
 * temporary files are removed, so that they do not disturb the next row.
 *
 * @param path program of the row
 * @param timeLimit ends the row when it is aborted
 * @param environment further variables
 * @throws Error if the row reports no result, or not in time
 */
export async function runRow(path: string, timeLimit: AbortSignal, environment: Record<string, string> = {}): Promise<RowResult> {
  const folder = mkdtempSync(join(tmpdir(), "bench-"));
  // PostgreSQL runs as another user if this one is root.
  chmodSync(folder, 0o711);
  const env = { ...process.env, ...environment, TMPDIR: folder };
  const child = spawn(process.execPath, [path], { env, stdio: ["ignore", "pipe", "inherit"], detached: true });
  const cleanUp = () => {
    if (child.pid !== undefined) signalGroup(child.pid, "SIGKILL");
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  // The row has its own process group, which the signals of a terminal do not reach.
  const stop = (signal: (typeof STOP_SIGNALS)[number]) => {
    cleanUp();
    process.exit(128 + constants.signals[signal]);
  };
  for (const signal of STOP_SIGNALS) process.on(signal, stop);
  const output = text(child.stdout);
  try {
    await once(child, "exit", { signal: timeLimit });
  } catch (error) {
    throw timeLimit.aborted ? new Error("The row exceeded its time limit; --minutes raises it.") : error;
  } finally {
    for (const signal of STOP_SIGNALS) process.off(signal, stop);
    cleanUp();
  }
  const last = (await output).trimEnd().split("\n").at(-1) ?? "";
  if (!last.startsWith("{")) throw new Error("The row reported no result; its error is above the table.");
  return JSON.parse(last) as RowResult;
}
