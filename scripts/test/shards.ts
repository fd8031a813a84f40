import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../build/bundles.ts";
import { suiteOf } from "./suites.ts";

export const SHARDS = 4;
/** Counts the CI runs of submissions. It selects the shard and the seeds, so CI repeats what the author ran. */
export const NUMBER_FILE = ".ci/number";

/** The slow files of every CI run. */
export const ALWAYS: readonly string[] = parseList(readFileSync(join(ROOT, ".ci/always.txt"), "utf8"));
/** Files that are in no shard, because they need a large installation. */
export const RELEASE_ONLY: readonly string[] = ["scripts/deploy/kubernetes.long.test.ts"];

/** Returns the lines of a list, without empty lines and comments. */
export function parseList(text: string): string[] {
  return text
    .split(/[\r\n]/)
    .map((line) => line.replace(/#.*/, "").trim())
    .filter(Boolean);
}

/** Returns the shard of a test file, from 1, or null if the file always runs or is left to releases. */
export function shardOf(path: string): number | null {
  if (suiteOf(path) === "unit" || ALWAYS.includes(path) || RELEASE_ONLY.includes(path)) return null;
  return (hash("md5", path, "buffer").readUInt8() % SHARDS) + 1;
}

/** Returns the shard that a run tests. Both count from 1. */
export function shardOfRun(run: number): number {
  return ((run - 1) % SHARDS) + 1;
}

/** @throws Error if the file is invalid */
export function readRunNumber(root = ROOT): number {
  const text = readFileSync(join(root, NUMBER_FILE), "utf8").trim();
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new Error(`${NUMBER_FILE} must contain only a positive whole number.`);
  return Number(text);
}
