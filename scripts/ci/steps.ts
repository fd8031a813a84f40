import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpus } from "node:os";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { ROOT } from "../build/bundles.ts";

/** A command that has run. */
export interface Step {
  readonly name: string;
  readonly isPassed: boolean;
  readonly output: string;
  /** CPU time in seconds, with that of child processes. */
  readonly cpu: number;
}

export interface StepOptions {
  /** Further environment variables. */
  readonly env?: NodeJS.ProcessEnv;
  /** Prints the output at once. By default it is printed when the step ends, because several run at the same time. */
  readonly isLive?: boolean;
}

/** Runs its arguments, and writes their CPU time to descriptor 3. */
const TIMED = '"$@" 2>&1 3>&-; status=$?; times >&3; exit $status';

/** Returns the idle time of all cores. It does not follow from the time of a step, which lacks that of killed and orphaned processes. */
function idleSeconds(): number {
  return cpus().reduce((sum, { times }) => sum + times.idle, 0) / 1000;
}

/** Runs a command in the root of the repository, and prints its output and its times. */
export async function runStep(name: string, command: readonly string[], { env, isLive = false }: StepOptions = {}): Promise<Step> {
  const [began, idleBefore] = [performance.now(), idleSeconds()];
  console.log(isLive ? `\n=== ${name}` : `... ${name}`);
  const child = spawn("/bin/sh", ["-c", TIMED, "sh", ...command], {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "inherit", "pipe"],
  });
  let output = "";
  child.stdout?.setEncoding("utf8").on("data", (chunk: string) => {
    output += chunk;
    if (isLive) process.stdout.write(chunk);
  });
  const [[status], times] = await Promise.all([once(child, "close"), text(child.stdio[3] as Readable)]);
  const cpu = [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
  const [elapsed, busy, idle] = [(performance.now() - began) / 1000, cpu, idleSeconds() - idleBefore].map(Math.round);
  const summary = `${name} ${status === 0 ? "passed" : "failed"}: ${elapsed} s, ${busy} CPU-s, ${idle} idle CPU-s`;
  console.log(isLive ? summary : `\n=== ${name}\n${output}${summary}`);
  return { name, isPassed: status === 0, output, cpu };
}

/** Prints lines below a heading, unless there are none. */
export function printSection(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(`\n=== ${heading}\n${lines.join("\n")}`);
}
