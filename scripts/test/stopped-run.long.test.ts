import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { ROOT } from "../build/bundles.ts";
import { testWith } from "./needs.ts";

const VITEST = join(dirname(createRequire(import.meta.url).resolve("vitest/package.json")), "vitest.mjs");
const CONFIG = "scripts/test/stopped-run.config.ts";

/** Returns the IDs of the running servers, each with the ID of its parent's parent. */
function servers(): Map<number, number | undefined> {
  const lines = execFileSync("ps", ["axww", "-o", "pid=,ppid=,args="], { encoding: "utf8", maxBuffer: 2 ** 26 }).split("\n");
  const idsOf = (line: string) => line.trim().split(/\s+/, 2).map(Number) as [id: number, parent: number];
  const parents = new Map(lines.map(idsOf));
  const found = lines.filter((line) => /\/(serve|serve-with-parent)\.js( |$)/.test(line)).map(idsOf);
  return new Map(found.map(([id, parent]) => [id, parents.get(parent)]));
}

testWith("ps").each(["SIGINT", "SIGTERM", "SIGKILL"] as const)("a test run that %s ends leaves no server behind", async (signal) => {
  const folder = await mkdtemp(join(tmpdir(), "stopped-run-"));
  const child = spawn(process.execPath, [VITEST, "run", "--config", CONFIG], {
    cwd: ROOT,
    env: { PATH: process.env["PATH"], HOME: process.env["HOME"], TMPDIR: folder, NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] },
    stdio: ["ignore", "pipe", "inherit"],
  });
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  const ended = once(child, "exit");
  let output = "";
  const up = new Promise<void>((resolve) => {
    child.stdout.on("data", (chunk) => {
      output += chunk;
      if (output.includes("All are up.")) resolve();
    });
  });
  await Promise.race([up, ended]);
  // A worker of the run has started them.
  const started = [...servers()].filter(([, ancestor]) => ancestor === child.pid).map(([id]) => id);
  expect(started, output).toHaveLength(4);
  child.kill(signal);
  await ended;
  await expect.poll(() => [...servers().keys()].filter((id) => started.includes(id)), { interval: 200 }).toEqual([]);
});
