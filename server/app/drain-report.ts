import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parsedRecord } from "../core/util/json.ts";

/*
 * The files through which `diminuendo drain` and the gateway of its data folder exchange what a signal cannot carry. Calls are synchronous,
 * because the gateway reports while it exits.
 */

const REPORT = "drain-report";
/** Has the record of the process whose drain may lose files. */
const ACCEPTANCE = "drain-accepts-loss";

/** The state of a drain. */
export interface DrainReport {
  /** `blocked`: its time is over, and the gateway keeps running. */
  readonly state: "draining" | "blocked" | "exited";
  /** Sessions with changes that are only on this disk. */
  readonly sessionIds: readonly string[];
}

/** Never throws: a full disk must not prevent a drain. */
export function writeDrainReport(dataDir: string, report: DrainReport): void {
  try {
    writeFileSync(join(dataDir, REPORT), JSON.stringify(report));
  } catch {
    // The command takes a missing or empty file for an incomplete drain.
  }
}

/** Returns null if the gateway has not reported yet, or its report is incomplete. */
export function readDrainReport(dataDir: string): DrainReport | null {
  return parsedRecord(read(join(dataDir, REPORT))) as DrainReport | null;
}

/** Removes the report of an earlier drain. @param acceptedFor see `readProcess`; null unless the loss of files is accepted */
export function prepareDrain(dataDir: string, acceptedFor: string | null): void {
  rmSync(join(dataDir, REPORT), { force: true });
  if (acceptedFor !== null) writeFileSync(join(dataDir, ACCEPTANCE), acceptedFor);
}

/** @param record see `readProcess` */
export function isLossAccepted(dataDir: string, record: string | null): boolean {
  return Boolean(record) && read(join(dataDir, ACCEPTANCE)) === record;
}

function read(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
