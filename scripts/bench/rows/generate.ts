import { execFile } from "node:child_process";
import { appendFile } from "node:fs/promises";
import { promisify } from "node:util";
import { ENDPOINT_FILE, newEndpoint } from "../../generate/test/new-endpoint.ts";
import { RepositoryCopy } from "../../generate/test/repository-copy.ts";
import { cpuTimeOfChildren } from "../cpu-time.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Runs `npm run generate` in a copy of the repository, after several kinds of changes. Measures the CPU time of all its processes and
 * threads, in user and system mode.
 */

const ROUNDS = Number(process.env["BENCH_ROUNDS"] ?? 3);
const TARGET = { at: "most", value: 8 } as const;

const copy = await RepositoryCopy.make();

async function generate(...options: string[]): Promise<number> {
  const before = await cpuTimeOfChildren();
  await promisify(execFile)("npm", ["run", "generate", "--", ...options], { cwd: copy.root });
  return ((await cpuTimeOfChildren()) - before) / 1e6;
}

async function measure(name: string, run: (round: number) => Promise<number>): Promise<Figure> {
  const times: number[] = [];
  for (let round = 0; round < ROUNDS; round++) times.push(await run(round));
  return { name, value: percentile(times, 0.5), unit: "s" };
}

async function addEndpoint(round: number): Promise<number> {
  await appendFile(copy.path(ENDPOINT_FILE), newEndpoint(round));
  return generate();
}

try {
  await generate();
  report({
    row: "generate",
    figures: [
      { ...(await measure("CPU time after a new endpoint", addEndpoint)), target: TARGET },
      await measure("CPU time without a change", () => generate()),
      await measure("CPU time of --check, which uses no cache", () => generate("--check")),
    ],
  });
} finally {
  await copy[Symbol.asyncDispose]();
}
