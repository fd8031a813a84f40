import { readFile } from "node:fs/promises";
import { uptime } from "node:os";
import { promisify } from "node:util";

/** Returns a word that changes when the machine starts. Where the system has no such ID, it also changes if the clock is set. */
export function readBootId(): Promise<string> {
  return ofSystem().then(
    (id) => id.trim(),
    () => String(Math.round((Date.now() / 1000 - uptime()) / 10)),
  );
}

async function ofSystem(): Promise<string> {
  if (process.platform !== "darwin") return readFile("/proc/sys/kernel/random/boot_id", "utf8");
  const { execFile } = await import("node:child_process");
  return (await promisify(execFile)("/usr/sbin/sysctl", ["-n", "kern.bootsessionuuid"])).stdout;
}
