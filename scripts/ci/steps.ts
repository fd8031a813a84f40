import { spawn } from "node:child_process";
import { once } from "node:events";
import { ROOT } from "../build/bundles.ts";

/** A command that has run. */
export interface Step {
  readonly name: string;
  readonly isPassed: boolean;
  readonly output: string;
}

export interface StepOptions {
  /** Further environment variables. */
  readonly env?: NodeJS.ProcessEnv;
  /** Prints the output at once. By default it is printed when the step ends, because several run at the same time. */
  readonly isLive?: boolean;
}

/** Runs a command in the root of the repository, and prints its output and its duration. */
export async function runStep(name: string, command: readonly string[], { env, isLive = false }: StepOptions = {}): Promise<Step> {
  const began = performance.now();
  console.log(isLive ? `\n=== ${name}` : `... ${name}`);
  const child = spawn("/bin/sh", ["-c", '"$@" 2>&1', "sh", ...command], {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "inherit"],
  });
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    output += chunk;
    if (isLive) process.stdout.write(chunk);
  });
  const [status] = await once(child, "close");
  const summary = `${name} ${status === 0 ? "passed" : "failed"}: ${Math.round((performance.now() - began) / 1000)} s`;
  console.log(isLive ? summary : `\n=== ${name}\n${output}${summary}`);
  return { name, isPassed: status === 0, output };
}

/** Prints lines below a heading, unless there are none. */
export function printSection(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(`\n=== ${heading}\n${lines.join("\n")}`);
}
