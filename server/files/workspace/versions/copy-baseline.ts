import { constants } from "node:fs";
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { modeOf } from "../file-mode.ts";
import { statWorkspaceEntry } from "../workspace.ts";
import { nullIfMissing } from "../workspace-path.ts";
import { BaselinePack } from "./baseline-pack.ts";
import { isUnreported } from "./known-file.ts";
import type { Version } from "./version-blobs.ts";
import { writeVersion } from "./write-version.ts";

/**
 * Copies the versions that no event has reported to another session, and writes those files to its workspace.
 *
 * @param reported returns the newest version of a file in the log of the other session
 * @param isWanted whether to write a file
 * @returns the wanted files whose content the pack lacks
 */
export async function copyBaseline(
  layout: Layout,
  from: string,
  to: string,
  reported: (path: string) => { iteration: number } | undefined,
  isWanted: (path: string) => boolean = () => true,
): Promise<(Version & { path: string })[]> {
  const pack = new BaselinePack(layout, from);
  const index = await pack.readIndex();
  const unpacked: (Version & { path: string })[] = [];
  if (index.size === 0) return unpacked;
  await mkdir(layout.baseline(to), { recursive: true });
  const [source, target] = [layout.baseline(from), layout.baseline(to)];
  await copyFile(join(source, "content"), join(target, "content"), constants.COPYFILE_FICLONE).catch(nullIfMissing);
  await new BaselinePack(layout, to).writeIndex([...index]);
  await mkdir(layout.workspace(to), { recursive: true });
  for (const [path, entry] of index) {
    if (entry.deleted || !isWanted(path) || !isUnreported(entry, reported(path))) continue;
    const content = await pack.read(entry);
    const mode = entry.mode ?? (await presentMode(layout.workspace(from), path));
    if (content === null) unpacked.push({ path, ...entry });
    else await writeVersion(layout.workspace(to), path, content, mode).catch(nullIfMissing);
  }
  return unpacked;
}

/** Returns the mode of a regular file of a workspace, for a version of it whose mode was not recorded. */
export async function presentMode(workspace: string, path: string): Promise<FileMode | undefined> {
  const original = await statWorkspaceEntry(workspace, path);
  return original?.isFile() ? modeOf(original) : undefined;
}
