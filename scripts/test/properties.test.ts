import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { ROOT } from "../build/bundles.ts";

test("every property is awaited, because it would otherwise pass before it has run", () => {
  const { stdout } = spawnSync("git", ["grep", "-n", "fc[.]assert(", "--", "*.ts", "*.tsx"], { cwd: ROOT, encoding: "utf8" });
  const calls = stdout.trim().split("\n");
  expect(calls.length).toBeGreaterThan(100);
  expect(calls.filter((line) => !/\bawait (expect\()?fc\.assert/.test(line))).toEqual([]);
});
