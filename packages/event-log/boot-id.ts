import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { uptime } from "node:os";

/** Returns a word that changes when the machine starts. Where the system has no such ID, it may also change if the clock is set. */
export function readBootId(): string {
  try {
    if (process.platform === "darwin") return String(execFileSync("/usr/sbin/sysctl", ["-n", "kern.bootsessionuuid"])).trim();
    return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  } catch {
    return String(Math.round((Date.now() / 1000 - uptime()) / 10));
  }
}
