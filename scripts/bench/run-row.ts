import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import type { RowResult } from "./result.ts";

const CLEAN_UP = fileURLToPath(new URL("programs/clean-up.ts", import.meta.url));

/**
 * Runs a row in its own process, so that rows do not share a heap. However the row or this process ends, the row's processes are killed
 * and its temporary files are removed.
 *
 * @param path program of the row
 * @param signal ends the row when it is aborted
 * @param environment further variables. The row gets its own folder below `TMPDIR`
 * @throws Error if the row reports no result or exits with an error, or the reason of the signal
 */
export async function runRow(path: string, signal: AbortSignal, environment: Record<string, string> = {}): Promise<RowResult> {
  const folder = mkdtempSync(join(environment["TMPDIR"] ?? tmpdir(), "bench-"));
  // PostgreSQL runs as another user if this one is root.
  chmodSync(folder, 0o711);
  const env = { ...process.env, ...environment, TMPDIR: folder };
  const row = spawn(process.execPath, [path], { env, stdio: ["ignore", "pipe", "inherit"], detached: true });
  // Detached, so that a signal to the process group of the benchmark does not end it.
  const cleanUp = spawn(process.execPath, [CLEAN_UP, String(row.pid), folder], { stdio: ["pipe", "ignore", "inherit"], detached: true });
  const cleaned = once(cleanUp, "exit");
  const output = text(row.stdout);
  try {
    await once(row, "exit", { signal });
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    cleanUp.stdin.end();
    await cleaned;
  }
  const last = (await output).trimEnd().split("\n").at(-1) ?? "";
  if (!last.startsWith("{")) throw new Error("The row reported no result; its error is above the table.");
  if (row.exitCode !== 0) throw new Error(`The row exited with ${row.exitCode ?? row.signalCode} after its result.`);
  return JSON.parse(last) as RowResult;
}
