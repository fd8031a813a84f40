import { type ExecFileOptionsWithStringEncoding, execFile, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";

/** Whether `/proc` shows processes and sockets. Without it, as on macOS, `ps` and `lsof` list them. */
export const HAS_PROC: boolean = existsSync("/proc/self/stat");

/** Time in ms after which a program is killed. `lsof` is known to hang. */
const TIMEOUT_MS = 10_000;
const MAX_OUTPUT_BYTES = 256 * 1024 ** 2;

type SystemProgram = "lsof" | "ps";

/** Returns the output of a program, also if it reports a failure; empty if it is missing or was killed. */
export function systemOutput(program: SystemProgram, args: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(program, args, options(), (error, output) => resolve(error?.killed ? "" : output));
  });
}

/** Like `systemOutput`, for callers that must not yield. */
export function systemOutputSync(program: SystemProgram, args: readonly string[]): string {
  const { error, stdout } = spawnSync(program, args, options());
  return error === undefined ? String(stdout) : "";
}

function options(): ExecFileOptionsWithStringEncoding {
  // The `PATH` of a user may lack the folders of the system.
  const env = { PATH: `${process.env["PATH"] ?? "/usr/bin"}:/usr/sbin:/usr/bin:/bin`, LC_ALL: "C" };
  return { cwd: "/", env, encoding: "utf8", timeout: TIMEOUT_MS, killSignal: "SIGKILL", maxBuffer: MAX_OUTPUT_BYTES };
}
