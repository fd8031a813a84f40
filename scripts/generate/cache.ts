import { hash, randomUUID } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { filesBelow, hashOfSources, readOrNull } from "./files.ts";

/** A costly part of the generator. */
export interface Step<Result> {
  /** Names the file in which the last result is kept. */
  name: string;
  /** Files and folders with the step's code, by path in the repository. */
  code: readonly string[];
  /** All else that the result depends on, as JSON, except installed packages and the files passed to `dependOn`. */
  inputs?: unknown;
  /** @param dependOn takes the path in the repository of a file that the step has read */
  run(dependOn: (path: string) => void): Result | Promise<Result>;
}

/** Returns the result of a step. */
export type StepRunner = <Result>(step: Step<Result>) => Promise<Result>;

interface Entry<Result> {
  key: string;
  /** Hashes of the files that the step has read. */
  files: Map<string, string | null>;
  result: Result;
}

/** Runs every step. */
export const uncached: StepRunner = async (step) => step.run(() => undefined);

/** Runs a step only if its inputs differ in content from those of its last run. */
export function cached(root: string): StepRunner {
  const installed = readOrNull(join(root, "node_modules/.package-lock.json"));
  if (installed === null) return uncached;
  const tools = [process.version, hash("sha256", installed), hash("sha256", readFileSync(import.meta.filename))];
  const folder = join(root, "node_modules/.cache/generate");
  const hashes = new Map<string, string>();
  const hashOfCode = (path: string) => {
    const known = hashes.get(path) ?? hashOfSources(root, statSync(join(root, path)).isFile() ? [path] : filesBelow(root, path));
    hashes.set(path, known);
    return known;
  };
  return async <Result>({ name, code, inputs, run }: Step<Result>) => {
    const hashOf = (path: string) => {
      const content = readOrNull(join(root, path));
      return content === null ? null : hash("sha256", content);
    };
    const key = hash("sha256", JSON.stringify([tools, code.map(hashOfCode), inputs]));
    const file = encodeURIComponent(name);
    const last = load<Result>(join(folder, file));
    if (last?.key === key && [...last.files].every(([path, before]) => hashOf(path) === before)) return last.result;
    const files: Entry<Result>["files"] = new Map();
    const result = await run((path) => void files.set(path, hashOf(path)));
    store(folder, file, { key, files, result });
    return result;
  };
}

function load<Result>(path: string): Entry<Result> | undefined {
  try {
    return deserialize(readFileSync(path)) as Entry<Result>;
  } catch {
    // Missing or damaged: the step runs.
    return undefined;
  }
}

/** Replaces an entry at once, as another run may be reading it. */
function store(folder: string, name: string, entry: Entry<unknown>): void {
  const content = serialize(entry);
  const temporary = join(folder, randomUUID());
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(temporary, content);
    renameSync(temporary, join(folder, name));
  } catch {
    // `node_modules` may be read-only. The next run is slower, and no less correct.
  }
}
