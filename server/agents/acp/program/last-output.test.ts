import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { LastOutput } from "./last-output.ts";
import { StartProgress } from "./start-progress.ts";

function outputOf(text: string): LastOutput {
  const output = new LastOutput((line) => line.replaceAll("hunter2", "[redacted]"));
  for (const line of text.split("\n")) output.push(line, 0);
  return output;
}

const NODE = `node:internal/modules/cjs/loader:1228
  throw err;
  ^

Error: Cannot find module '/opt/my agents/agent.js'
    at Module._resolveFilename (node:internal/modules/cjs/loader:1225:15)
    at node:internal/main/run_main_module:28:49 {
  code: 'MODULE_NOT_FOUND',
  requireStack: []
}

Node.js v24.0.0`;

const PYTHON = `Traceback (most recent call last):
  File "/opt/agent.py", line 3, in <module>
    import acp
ModuleNotFoundError: No module named 'acp'`;

const NPM = `npm error code E404
npm error 404  '@no/agent@*' is not in this registry.
npm error A complete log of this run can be found in: /home/ann/.npm/_logs/1.log`;

test.each([
  ["Node.js", NODE, "Error: Cannot find module '[path]'"],
  ["Python", PYTHON, "ModuleNotFoundError: No module named 'acp'"],
  ["npm", NPM, "npm error 404  '@no/agent@*' is not in this registry."],
  ["a person who is not English", "\u001b[31mключ не задан\u001b[0m", "ключ не задан"],
])("of what %s says when it fails, what is wrong is left when there is little room", (_, text, reason) => {
  expect(outputOf(text).summarize(reason.length + 3)).toBe(reason);
});

test("lines are told in their order, without secrets, and no more of them than there is room for", () => {
  const output = outputOf("starting\nlogin of hunter2 failed\nbye");
  expect(output.summarize(100)).toBe("starting | login of [redacted] failed | bye");
  expect(output.summarize(40)).toBe("login of [redacted] failed | bye");
  expect(output.summarize(34)).toBe("login of [redacted] failed");
});

test("a line that is too long keeps its beginning and its end", () => {
  const told = outputOf(`Error: ${"x".repeat(4000)} no key`).summarize(60);
  expect(told).toMatch(/^Error: x+ … x+ no key$/);
  expect(told).toHaveLength(60);
});

test("what a program wrote long before it ended explains nothing", () => {
  const output = outputOf("Error: an update was not found");
  output.push("out of memory", 60_000);
  expect(output.summarize(100)).toBe("out of memory");
});

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

test("a start is reported about once a second while its program writes, less often as it takes longer, and now and then when it is silent", () => {
  const output = new LastOutput((line) => line);
  const reports: [number, string | undefined][] = [];
  const progress = new StartProgress(output, (elapsedMs, output) => reports.push([elapsedMs, output]));
  output.push("npm warn exec one", performance.now());
  output.push("npm warn exec two", performance.now());
  vi.advanceTimersByTime(1_000);
  expect(reports).toEqual([[1_000, "npm warn exec one | npm warn exec two"]]);
  vi.advanceTimersByTime(9_999);
  expect(reports).toHaveLength(1);
  vi.advanceTimersByTime(1);
  expect(reports[1]).toEqual([11_000, undefined]);
  for (let second = 11; second < 120; second++) {
    output.push(`${second} of 120`, performance.now());
    vi.advanceTimersByTime(1_000);
  }
  expect(reports.length).toBeGreaterThan(20);
  expect(reports.length).toBeLessThan(60);
  progress.stop();
  const { length } = reports;
  vi.advanceTimersByTime(60_000);
  expect(reports).toHaveLength(length);
});
