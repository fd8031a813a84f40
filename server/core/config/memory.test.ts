import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ALLOCATOR, HEAP_FLAGS } from "./memory.ts";

test.each([
  ["package.json", HEAP_FLAGS],
  ["deploy/diminuendo.service", HEAP_FLAGS],
  // `NODE_OPTIONS` permits only the first flag.
  ["deploy/Dockerfile", HEAP_FLAGS.slice(0, 1)],
])("%s starts the gateway with the memory settings", (path, flags) => {
  const text = readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
  for (const setting of [...flags, ...Object.entries(ALLOCATOR).map((pair) => pair.join("="))]) expect(text).toContain(setting);
});

test("the heap flags keep the precompiled modules of Node.js valid, without which each thread starts more slowly", () => {
  const tagOf = (flags: readonly string[]) => execFileSync(process.execPath, [...flags, "-p", "v8.cachedDataVersionTag()"]).toString();
  expect(tagOf(HEAP_FLAGS)).toBe(tagOf([]));
  expect(tagOf(["--heap-growing-percent=50"])).not.toBe(tagOf([]));
});
