import { spawnSync } from "node:child_process";
import { findPrograms } from "../../../scripts/test/find-programs.ts";

/** Returns a Node.js on the `PATH` that is older than that of the checkout; null if there is none. */
export function oldNode(): string | null {
  const majorOf = (path: string) => Number.parseInt(spawnSync(path, ["--version"], { encoding: "utf8" }).stdout.slice(1), 10);
  return findPrograms("node").find((path) => majorOf(path) < majorOf(process.execPath)) ?? null;
}
