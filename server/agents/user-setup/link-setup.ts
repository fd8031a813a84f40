import { symlink, unlink } from "node:fs/promises";
import { join } from "node:path";
import { withEntry, withFolder } from "../../files/workspace/workspace-path.ts";
import { namesIn } from "./find-hooks.ts";
import type { UserSetup } from "./user-setup.ts";

/** Entries that hooks write beside their scripts. A link would make them read-only. */
const HOOK_LOG_PATH = /\.(log|jsonl)$|\/hooks\/logs?$/;

/**
 * Creates the folders and links of a set-up in a home, and returns the paths of the links. What the session has created stays, except for
 * a file in place of an entry of the set-up's folders.
 *
 * @param copies paths of the home that have their own copy
 */
export async function linkSetup(
  home: string,
  { folders, outputs, links }: UserSetup,
  copies: readonly string[],
  warn: (error: unknown) => void,
): Promise<string[]> {
  const created: string[] = [];
  /** Returns whether the path has a folder instead. */
  const link = (path: string, target: string, replaces: boolean) =>
    withEntry(home, path, { follows: "none", createsFolders: true }, async ({ location, facts }) => {
      if (facts !== null && (facts.isDirectory() || !replaces)) return facts.isDirectory();
      if (facts !== null) await unlink(location);
      await symlink(target, location);
      created.push(path);
      return false;
    }).catch(warn);
  const linkEntries = async (folder: string, original: string): Promise<void> => {
    for (const name of namesIn(original).filter((one) => !HOOK_LOG_PATH.test(join(folder, one)))) {
      const [path, target] = [join(folder, name), join(original, name)];
      if (await link(path, target, true)) await linkEntries(path, target);
    }
  };
  for (const path of outputs) await withFolder(home, path, { createsFolders: true }, async () => undefined).catch(warn);
  for (const [path, original] of folders) await linkEntries(path, original);
  const outerFirst = [...links].sort(([left], [right]) => left.length - right.length);
  for (const [path, target] of outerFirst) if (!copies.includes(path)) await link(path, target, false);
  return created;
}
