import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { aroundAll } from "vitest";
import { takeDenials } from "./denial-recorder.ts";
import { cpuSeconds, KINDS_OF_START, kindOfStart, starts, type Usage } from "./usage.ts";

/* Runs before each test file, and reports its cost and its denials to `results-reporter.ts`. */

declare module "vitest" {
  interface TaskMeta {
    usage?: Usage;
    /** CPU time in seconds of importing the file. It depends on the modules that the worker has loaded before. */
    loading?: number;
    denials?: string[];
  }
}

function countStart(message: unknown): void {
  const { process: child } = message as { process: ChildProcess };
  child.once("spawn", () => {
    const kind = kindOfStart(child.spawnargs);
    if (kind !== null) starts[kind]++;
  });
}

const before = { ...starts, cpu: cpuSeconds() };
subscribe("child_process", countStart);

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the fixtures of a hook from this pattern.
aroundAll(async (runFile, {}, file) => {
  const loaded = cpuSeconds();
  await runFile();
  unsubscribe("child_process", countStart);
  const usage = { ...starts, cpu: Math.max(0, cpuSeconds() - loaded) };
  for (const kind of KINDS_OF_START) usage[kind] -= before[kind];
  Object.assign(file.meta, { usage, loading: loaded - before.cpu, denials: takeDenials() });
});
