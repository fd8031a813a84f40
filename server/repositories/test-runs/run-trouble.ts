/* Separates the trouble of the machine from the result of a test run. */
import { tmpdir } from "node:os";
import { hasMetFullDisk, reportsFullDisk } from "../../core/util/full-disk.ts";
import type { TestRunResult } from "./test-run.ts";

export const DISK_FULL = {
  status: "error",
  cause: "disk_full",
  message: "The gateway's disk is full, so the test run has no result. Free some space, and try again.",
} as const satisfies Partial<TestRunResult>;

/** Replaces the result of a command that has met a full disk. Call it before the files of the run are removed. */
export async function unlessDiskFull(folder: string, result: TestRunResult): Promise<TestRunResult> {
  const text = `${result.output}\n${result.message ?? ""}`;
  if (result.status === "passed" && !reportsFullDisk(text)) return result;
  const areFull = await Promise.all([folder, tmpdir()].map((each) => hasMetFullDisk(each, text)));
  return areFull.includes(true) ? { ...result, ...DISK_FULL } : result;
}

const UNREACHABLE =
  /\b(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|(E|FETCH_)(429|50[0234]))\b|could ?n[o']t (resolve (host|proxy)|connect to)|failure in name resolution|name or service not known|no such host|connection (refused|reset|timed out)|network is unreachable|i\/o timeout|(429|50[0234]):? (too many requests|internal server error|service (temporarily )?unavailable|bad gateway|gateway time-?out)|(too many|got|returned error:) (429|50[0234])\b/i;

/** Whether the output of a package manager says that a server was down or overloaded. Pure. */
export function reportsUnreachable(output: string): boolean {
  return UNREACHABLE.test(output);
}
