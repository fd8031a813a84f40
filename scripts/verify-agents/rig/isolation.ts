import { type ChildProcessByStdio, spawn, spawnSync } from "node:child_process";
import { networkInterfaces } from "node:os";
import { delimiter } from "node:path";
import type { Readable, Writable } from "node:stream";

/**
 * Arguments of `unshare` before a command. The network namespace has only loopback. When the command exits, the kernel kills all
 * other processes of its PID namespace. The shell stays as process 1 to reap orphans, which Node.js would not.
 */
const UNSHARE = [
  ...["--map-root-user", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"],
  ...["sh", "-c", 'ip link set lo up && "$@"; exit $?', "sh"],
];

/** Some systems have `ip` in a folder that only root has on its `PATH`. */
const PATH = [process.env["PATH"], "/usr/sbin", "/sbin"].join(delimiter);

/** Returns the reason for which this machine cannot isolate a command; null if it can. */
export function isolationProblem(): string | null {
  const { status, error, stderr } = spawnSync("unshare", [...UNSHARE, "true"], { env: { PATH }, encoding: "utf8" });
  return status === 0 ? null : (error?.message ?? stderr.trim());
}

/**
 * Starts a command without a network, and with no environment variable of this process except `PATH`. It has its own process group,
 * so that Ctrl+C reaches only the caller.
 */
export function spawnIsolated(
  command: readonly string[],
  env: Readonly<Record<string, string>>,
): ChildProcessByStdio<Writable, Readable, null> {
  return spawn("unshare", [...UNSHARE, ...command], { env: { ...env, PATH }, stdio: ["pipe", "pipe", "inherit"], detached: true });
}

/** Whether this process has no network interface except loopback. */
export function isIsolated(): boolean {
  return Object.values(networkInterfaces()).every((addresses = []) => addresses.every(({ internal }) => internal));
}
