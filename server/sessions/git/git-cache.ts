import { hash } from "node:crypto";
import { stat } from "node:fs/promises";
import { LRUCache } from "lru-cache";
import { isSettled, stampOf } from "../../files/workspace/open-file.ts";
import { OBJECT_ID } from "./checkpoint.ts";
import type { Git } from "./git.ts";

const MAX_OUTPUTS = 2000;
const MAX_BYTES = 4 * 1024 * 1024;

const outputs = new LRUCache<string, Buffer>({ max: MAX_OUTPUTS, maxSize: MAX_BYTES, sizeCalculation: ({ length }) => length + 1 });
const running = new Map<string, Promise<Buffer>>();

/**
 * Like `Git.bytes`, but reuses the output of an equal command until one of some files is changed, created or deleted.
 *
 * @param files all that the output depends on, except for objects. A folder stands for the names in it. Null always runs git
 */
export async function cachedOutput(git: Git, args: readonly string[], files: readonly string[] | null, input = ""): Promise<Buffer> {
  const found = await Promise.all((files ?? []).map((file) => stat(file).catch(() => null)));
  if (files === null || found.some((stats) => stats !== null && !isSettled(stats))) return git.bytes(args, { input });
  const key = hash("sha256", JSON.stringify([git.identity, args, input, files, found.map((stats) => stats && stampOf(stats))]));
  const known = outputs.get(key) ?? running.get(key);
  if (known !== undefined) return known;
  const reading = git.bytes(args, { input });
  running.set(key, reading);
  const output = await reading.finally(() => running.delete(key));
  outputs.set(key, output);
  return output;
}

/** Like `cachedOutput`, for a command that reads only some objects. They never change if they are given by their IDs. */
export function objectOutput(git: Git, args: readonly string[], objects: readonly string[], input?: string): Promise<Buffer> {
  return cachedOutput(git, args, objects.every((name) => OBJECT_ID.test(name)) ? [] : null, input);
}

/** Returns the output of `git diff-tree -z --raw` for two trees. Checkpoints, file versions and reviews share it. */
export function rawDifference(git: Git, from: string, to: string, renames = "--no-renames"): Promise<Buffer> {
  return objectOutput(git, ["diff-tree", "-r", "-z", "--raw", renames, "--ignore-submodules=none", from, to, "--"], [from, to]);
}
