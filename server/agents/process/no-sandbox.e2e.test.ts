import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";

/** Runs in its own process, because the counters are those of a whole process. Each `cat` ends with it. */
const MEASURE = `
import { once } from "node:events";
import { createServer } from "node:net";
import { NoSandbox } from "./no-sandbox.ts";
import { numberAfter, readProc } from "./process-table.ts";

const sessions = Array.from({ length: 101 }, () => new NoSandbox());
for (const session of sessions) await session.start({ command: "/bin/cat", args: [], cwd: "/", env: {}, shell: false });
await once(createServer().listen(0, "127.0.0.1"), "listening");
const counters = () => ({ reads: numberAfter(readProc("self/io"), "syscr:"), mib: process.resourceUsage().maxRSS / 1024 });
async function search(some) {
  const before = counters();
  await Promise.all(some.map(({ ports }) => ports.list()));
  const after = counters();
  return { reads: after.reads - before.reads, mib: after.mib - before.mib };
}
console.log(JSON.stringify([await search(sessions.slice(0, 1)), await search(sessions.slice(1))]));
process.exit();
`;

testWith("Linux")("when a port opens, 100 sessions find its owner with hardly more reads and memory than one", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", MEASURE], { cwd: import.meta.dirname });
  const [one, hundred] = JSON.parse(stdout);
  expect(one.reads).toBeGreaterThan(100);
  expect.soft(hundred.reads / one.reads).toBeLessThan(4);
  expect(hundred.mib).toBeLessThan(64);
});
