import { existsSync } from "node:fs";
import { link, lstat, rename, rm, symlink } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { syncPath } from "../../../core/util/files.ts";
import { entriesOf, linkedVersion, originalOf } from "../../versions/installation.ts";

/** Lets the entry files of an installation start a version. Each step is atomic, and all can be repeated. */
export async function activate(installation: string, root: string): Promise<void> {
  const current = join(installation, "versions/current");
  const entries = Object.values(entriesOf(installation));
  if (root === installation) {
    for (const entry of entries.toReversed().filter((each) => existsSync(originalOf(each)))) {
      await rename(originalOf(entry), entry);
      await syncPath(dirname(entry));
    }
    return rm(current, { force: true });
  }
  await replaceLink(current, root);
  for (const entry of entries) {
    if ((await lstat(entry)).isSymbolicLink()) continue;
    await rm(originalOf(entry), { force: true });
    await link(entry, originalOf(entry));
    await replaceLink(entry, join(current, relative(installation, entry)));
  }
}

/** Returns the version that the entry files start. Unlinks `current` if git or npm has replaced them. */
export async function activeVersion(installation: string): Promise<string> {
  if (!(await lstat(entriesOf(installation).gateway)).isSymbolicLink()) await rm(join(installation, "versions/current"), { force: true });
  return linkedVersion(installation, "current") ?? installation;
}

/** Names the version that runs if the current one does not start; null ends the upgrade. */
export function setFallback(installation: string, root: string | null): Promise<void> {
  const path = join(installation, "versions/fallback");
  return root === null ? rm(path) : replaceLink(path, root);
}

async function replaceLink(path: string, target: string): Promise<void> {
  await rm(`${path}.new`, { force: true });
  await symlink(relative(dirname(path), target), `${path}.new`);
  await rename(`${path}.new`, path);
  await syncPath(dirname(path));
}
