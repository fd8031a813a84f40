import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { uptime } from "node:os";

/** Returns a word that changes when the machine starts. @param fallback used where the system has no such ID */
export function readBootId(fallback: () => string = bootTime): string {
  try {
    if (process.platform === "darwin") return String(execFileSync("/usr/sbin/sysctl", ["-n", "kern.bootsessionuuid"])).trim();
    return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  } catch {
    return fallback();
  }
}

/** Returns the time of the boot in steps of 10 seconds. It may also change if the clock is set. */
function bootTime(): string {
  return String(Math.round((Date.now() / 1000 - uptime()) / 10));
}
