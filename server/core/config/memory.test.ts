import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { ALLOCATOR, HEAP_FLAGS, heapFlagsBeside } from "./memory.ts";

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

test("the systemd unit has the memory settings", () => {
  const unit = read("deploy/diminuendo.service");
  for (const setting of [...HEAP_FLAGS, ...Object.entries(ALLOCATOR).map((pair) => pair.join("="))]) expect(unit).toContain(setting);
});

test("npm start replaces its shell, so that signals reach the gateway, and the user's options take precedence", () => {
  const { start } = JSON.parse(read("package.json")).scripts as { start: string };
  const script = start.replace("server/serve.js", `-p 'process.ppid + " " + process.env.NODE_OPTIONS'`);
  const env = { PATH: dirname(process.execPath), NODE_OPTIONS: "--max-semi-space-size=32" };
  expect(execFileSync("/bin/sh", ["-c", script], { env }).toString()).toBe(`${process.pid} ${HEAP_FLAGS[0]} ${env.NODE_OPTIONS}\n`);
});

test("a gateway without options of Node.js applies the memory settings in the same process", async () => {
  const cwd = await temporaryFolder();
  for (const path of ["package.json", "server/main.ts", "server/serve.js", "server/core/config/memory.ts"]) {
    cpSync(new URL(`../../../${path}`, import.meta.url), join(cwd, path));
  }
  mkdirSync(join(cwd, "packages/bundle"), { recursive: true });
  const printing =
    "const { ppid, execArgv, argv, env } = process; console.log(JSON.stringify({ ppid, execArgv, args: argv.slice(1), env }))";
  writeFileSync(join(cwd, "packages/bundle/bundle.js"), `${printing}; process.exit()`);
  writeFileSync(join(cwd, "importer.js"), 'import "./server/serve.js"');
  const started = (args: string[], env = {}) => JSON.parse(execFileSync(process.execPath, args, { cwd, env, encoding: "utf8" }));
  const own = { MALLOC_ARENA_MAX: "8" };
  const expected = { ppid: process.pid, execArgv: HEAP_FLAGS, args: [join(cwd, "server/serve.js"), "a"], env: { ...ALLOCATOR, ...own } };
  expect(started(["server/serve.js", "a"], own)).toMatchObject(expected);
  expect(started(["server/main.ts", "a"], own)).toMatchObject(expected);
  expect(started(["--no-warnings", "server/serve.js"]).execArgv).toEqual(["--no-warnings"]);
  expect(started(["server/serve.js"], { NODE_OPTIONS: "--max-semi-space-size=32" }).execArgv).toEqual([]);
  expect(started(["importer.js"]).execArgv).toEqual([]);
});

test("the image has the memory settings, and those of the user take precedence", () => {
  expect(read("deploy/Dockerfile")).toMatch(/^CMD .*scripts\/start\.sh/m);
  const printing = 'echo "$MALLOC_ARENA_MAX $MALLOC_MMAP_THRESHOLD_ $MALLOC_TRIM_THRESHOLD_" $NODE_OPTIONS';
  const script = read("scripts/start.sh").replace("exec node", printing);
  const started = (env: NodeJS.ProcessEnv) => execFileSync("/bin/sh", ["-c", script], { env }).toString().trim().split(" ");
  expect(started({})).toEqual([...Object.values(ALLOCATOR), ...HEAP_FLAGS]);
  const own = { MALLOC_ARENA_MAX: "8", MALLOC_MMAP_THRESHOLD_: "1", MALLOC_TRIM_THRESHOLD_: "2", NODE_OPTIONS: "--max-semi-space-size=32" };
  expect(started(own)).toEqual(["8", "1", "2", HEAP_FLAGS[0], own.NODE_OPTIONS, HEAP_FLAGS[1]]);
});

test("no flag overrides the size in NODE_OPTIONS", () => {
  expect(heapFlagsBeside(undefined)).toEqual(HEAP_FLAGS);
  expect(heapFlagsBeside("--no-warnings --max_semi_space_size=32")).toEqual(["--no-parallel-scavenge"]);
});

test("the heap flags keep the precompiled modules of Node.js valid, without which each thread starts more slowly", () => {
  const tagOf = (flags: readonly string[]) => execFileSync(process.execPath, [...flags, "-p", "v8.cachedDataVersionTag()"]).toString();
  expect(tagOf(HEAP_FLAGS)).toBe(tagOf([]));
  expect(tagOf(["--heap-growing-percent=50"])).not.toBe(tagOf([]));
});
