import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { envFilesOf, withoutPipes } from "./env-files.js";
import { applyMemorySettings, HEAP_FLAGS } from "./memory.js";

function replacementsOf(changes: object): unknown[] {
  const calls: unknown[] = [];
  const started = { argv: ["node", "/current/server/main.ts"], env: {}, execArgv: [], execPath: "node", platform: "linux" };
  applyMemorySettings({ ...started, execve: (...call: unknown[]) => calls.push(call), ...changes } as unknown as NodeJS.Process);
  return calls;
}

test("the new process keeps the operator's options, variables and path", () => {
  const env = { MALLOC_ARENA_MAX: "8" };
  expect(replacementsOf({ execArgv: ["--env-file-if-exists=a"], env })).toMatchObject([
    ["node", ["node", "--env-file-if-exists=a", ...HEAP_FLAGS, "/current/server/serve.js"], env],
  ]);
});

test.each([
  { execArgv: HEAP_FLAGS },
  { execArgv: ["--inspect-brk"] },
  { env: { NODE_OPTIONS: "--max_semi_space_size=32" } },
  { channel: {} },
  { argv: ["node", "/app/wrapper.js"] },
  { platform: "win32" },
])("a process with %j is not replaced", (changes) => {
  expect(replacementsOf(changes)).toEqual([]);
});

test("the new process does not read a pipe again, but knows its path", async () => {
  const pipe = join(await temporaryFolder(), "variables");
  execFileSync("mkfifo", [pipe]);
  expect(replacementsOf({ execArgv: [`--env-file=${pipe}`], env: { PORT: "1" } })).toMatchObject([
    ["node", ["node", ...HEAP_FLAGS, "/current/server/serve.js"], { PORT: "1" }],
  ]);
  const kept = ["--env-file", process.execPath, "--no-warnings"];
  const next = withoutPipes({ execArgv: ["--env-file-if-exists", pipe, ...kept, `--env-file=${pipe}-deleted`], env: {} });
  expect(next.execArgv).toEqual(kept);
  expect(envFilesOf(withoutPipes(next))).toEqual([process.execPath, pipe, `${pipe}-deleted`]);
});

test("the heap flags keep the precompiled modules of Node.js valid, without which each thread starts more slowly", () => {
  const tagOf = (flags: readonly string[]) => execFileSync(process.execPath, [...flags, "-p", "v8.cachedDataVersionTag()"]).toString();
  expect(tagOf(HEAP_FLAGS)).toBe(tagOf([]));
  expect(tagOf(["--heap-growing-percent=50"])).not.toBe(tagOf([]));
});
