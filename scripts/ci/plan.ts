import { dirname } from "node:path/posix";
import { ALWAYS, shardOf } from "../test/shards.ts";
import { suiteOf } from "../test/suites.ts";

/** The test files of a CI run. No file is in two groups. */
export interface Plan {
  /** The files of `npm test`. */
  readonly unit: readonly string[];
  readonly always: readonly string[];
  readonly shard: readonly string[];
  /** The changed test files that are in no other group. */
  readonly changed: readonly string[];
}

/** A longer run gets a warning. */
const WARNING_MINUTES = 50;
/** Changed files must not extend a run beyond this, because CI is stopped after 90 minutes. */
export const MAX_MINUTES = 75;

/** Path prefixes of the separate products, and of the endpoints with their rules. A change in one concerns all of its tests. */
const PRODUCTS = [
  ["concordance/", "clients/concordance/"],
  ["spec/protocol/"],
  ["packages/rooms/"],
  ["clients/python/"],
  ["clients/go/"],
  ["spec/rest/", "server/test/resource-rules.", "server/test/ignored-fields."],
];

/**
 * Selects the files of a run.
 *
 * @param files all test files
 * @param changes paths that the submission changes
 * @throws Error if `.ci/always.txt` names something else than a slow test file
 */
export function planRun(shardNumber: number, files: readonly string[], changes: readonly string[]): Plan {
  const unit = files.filter((path) => suiteOf(path) === "unit");
  const slow = files.filter((path) => suiteOf(path) !== "unit");
  const unknown = ALWAYS.filter((path) => !slow.includes(path));
  if (unknown.length > 0) throw new Error(`.ci/always.txt may only list slow test files. Correct or remove: ${unknown.join(", ")}`);
  const always = slow.filter((path) => ALWAYS.includes(path));
  const shard = slow.filter((path) => shardOf(path) === shardNumber);
  const changed = slow.filter((path) => changes.includes(path) && !always.includes(path) && !shard.includes(path));
  return { unit, always, shard, changed };
}

/** Returns whether further files end within the limit, at the pace of the slow files so far. */
export function hasTimeFor(files: number, minutesPerFile: number, elapsedMinutes: number): boolean {
  return elapsedMinutes + files * minutesPerFile <= MAX_MINUTES;
}

/** Returns the lines that state the duration of a run, and warn of a long one. */
export function describeDuration(minutes: number): string[] {
  const warning = `Warning: that is more than ${WARNING_MINUTES} minutes. Make the slowest files cheaper, or add a shard.`;
  return [`The run took ${minutes.toFixed(1)} minutes.`, ...(minutes > WARNING_MINUTES ? [warning] : [])];
}

/** Returns the tests that changes concern: those beside a changed file, and all of a changed product. */
export function testsOfChanges(changes: readonly string[], files: readonly string[]): string[] {
  return [...new Set([...testsBeside(changes, files), ...testsOfProducts(changes, files)])].sort();
}

/** Returns the tests in the nearest folder that has any, and in each `e2e` folder above. A changed test concerns only itself. */
function testsBeside(changes: readonly string[], files: readonly string[]): string[] {
  const byFolder = Map.groupBy(files, dirname);
  return changes.flatMap((path) => {
    if (path.endsWith(".test.ts") || files.includes(path)) return files.filter((file) => file === path);
    const folders = foldersAbove(path);
    const nearest = folders.find((folder) => byFolder.has(folder)) ?? "";
    return [nearest, ...folders.map((folder) => `${folder}/e2e`)].flatMap((folder) => byFolder.get(folder) ?? []);
  });
}

function foldersAbove(path: string): string[] {
  const folder = dirname(path);
  return folder === "." ? [] : [folder, ...foldersAbove(folder)];
}

function testsOfProducts(changes: readonly string[], files: readonly string[]): string[] {
  const isIn = (folders: readonly string[]) => (path: string) => folders.some((folder) => path.startsWith(folder));
  const sources = changes.filter((path) => !/\.(test\.ts|md)$/.test(path) && !files.includes(path));
  return files.filter(isIn(PRODUCTS.filter((folders) => sources.some(isIn(folders))).flat()));
}
