import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { getPriority, release, setPriority } from "node:os";
import { promisify } from "node:util";
import { listProc, orElse } from "../../process/process-table.ts";

/** Gives a thread a ninth of the gateway's share when processors are scarce. */
const NICE_INCREMENT = 10;
const MAX_NICE = 19;
/** Makes the kernel kill these processes before all others when the machine runs out of memory. */
const OOM_SCORE = "1000";
const PRLIMIT_MS = 5_000;

/** Lets a process and its later descendants give way to the gateway. Does nothing for a process of another user. */
export function lowerPriority(pid: number): void {
  const nice = Math.min(getPriority() + NICE_INCREMENT, MAX_NICE);
  for (const thread of listProc(`${pid}/task`)) orElse(() => setPriority(Number(thread), nice), undefined);
  orElse(() => writeFileSync(`/proc/${pid}/oom_score_adj`, OOM_SCORE), undefined);
}

/**
 * Makes the kernel reject threads beyond a number, for a process in a user namespace and its later descendants. Does nothing where that
 * would have no effect or a wrong one: for root, without `prlimit`, and before Linux 5.14, which counts all threads of the user.
 */
export async function limitThreads(pid: number, threads: number): Promise<void> {
  const [major = 0, minor = 0] = release().split(".").map(Number);
  if (process.getuid?.() === 0 || major < 5 || (major === 5 && minor < 14)) return;
  const options = { env: { PATH: "/usr/bin:/bin" }, timeout: PRLIMIT_MS };
  // It also fails if the gateway's own limit is lower, which then applies.
  await promisify(execFile)("prlimit", [`--pid=${pid}`, `--nproc=${threads}`], options).catch(() => undefined);
}
