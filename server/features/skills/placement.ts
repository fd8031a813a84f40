import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { sha256 } from "../../core/util/files.ts";
import { excludeSkills } from "../../files/workspace/git-exclusions.ts";
import { type PlacedSkill, readPlacedSkills, writePlacedSkills } from "../../files/workspace/placed-skills.ts";
import { hashContent as hashOfFile, openContent } from "../../files/workspace/versions/version-blobs.ts";
import { removeFromWorkspace, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { foldersAbove, resolveInside, withFolder } from "../../files/workspace/workspace-path.ts";
import { readPacked } from "./archive.ts";
import { SKILL_FILE } from "./file-rules.ts";
import type { SkillRecord } from "./skill-store.ts";

export interface PlacementOptions extends Pick<ModuleContext, "logger"> {
  readonly layout: Layout;
  readonly tenantId: string;
  readonly sessionId: string;
  /** Folder of the workspace in which the agent looks for skills. */
  readonly folder: string;
}

/**
 * Makes a workspace contain exactly the given skills, beside those of its repository and of its users, which stay unchanged. A placed
 * skill belongs to the session as soon as somebody changes its `SKILL.md`.
 *
 * A list outside of the workspace records what was placed. It is written before the files, so that a killed gateway leaves none behind.
 */
export async function placeSkills(skills: readonly SkillRecord[], options: PlacementOptions): Promise<void> {
  const { layout, sessionId, logger } = options;
  const workspace = layout.workspace(sessionId);
  const earlier = await readPlacedSkills(layout, sessionId);
  if (earlier.length === 0 && skills.length === 0) return;
  const folder = skills.length === 0 ? options.folder : await realFolder(workspace, options.folder);
  const kept: PlacedSkill[] = [];
  for (const placed of earlier) {
    const isWanted = skills.some(({ name, hash }) => placed.folder === `${folder}/${name}` && placed.hash === hash);
    if (isWanted && (await fileHash(workspace, `${placed.folder}/${SKILL_FILE}`)) !== null) kept.push(placed);
    else await removeSkill(workspace, placed);
  }
  const added: PlacedSkill[] = [];
  for (const skill of skills) {
    const target = `${folder}/${skill.name}`;
    if (kept.some((placed) => placed.folder === target) || (await fileHash(workspace, `${target}/${SKILL_FILE}`)) !== null) continue;
    try {
      added.push(await described(skill, target, layout.skill(options.tenantId, skill.hash)));
    } catch (error) {
      logger.warn({ error }, "failed to read a skill");
    }
  }
  const placed = [...kept, ...added];
  await writePlacedSkills(layout, sessionId, placed);
  await excludeSkills(
    workspace,
    placed.map((skill) => skill.folder),
  );
  // Read each archive again: together, their files could fill the memory.
  for (const { folder: target, hash } of added) {
    // Somebody may have deleted the skill in the meantime.
    await writeSkill(workspace, target, layout.skill(options.tenantId, hash)).catch((error: unknown) =>
      logger.warn({ error }, "failed to place a skill"),
    );
  }
}

/** Returns the entry of a skill in the list of placed skills. */
async function described({ name, description, hash }: SkillRecord, folder: string, archive: string): Promise<PlacedSkill> {
  const files = Object.fromEntries((await readPacked(archive)).map(({ path, content }) => [path, sha256(content)]));
  return { name, description, folder, hash, files };
}

/** Writes the files that do not exist yet. The last one is that which makes the folder a skill. */
async function writeSkill(workspace: string, folder: string, archive: string): Promise<void> {
  const inOrder = (await readPacked(archive)).sort((left, right) => Number(left.path === SKILL_FILE) - Number(right.path === SKILL_FILE));
  for (const { path, content, isExecutable } of inOrder) {
    const target = `${folder}/${path}`;
    if ((await resolveInside(workspace, target)) === null)
      await writeWorkspaceFile(workspace, target, content, isExecutable ? 0o755 : 0o644);
  }
}

/** Removes the files of a skill that nobody has changed, and the folders that are empty then. */
async function removeSkill(workspace: string, { folder, files }: PlacedSkill): Promise<void> {
  const main = await fileHash(workspace, `${folder}/${SKILL_FILE}`);
  if (main !== null && main !== files[SKILL_FILE]) return;
  for (const [path, hash] of Object.entries(files)) {
    const target = `${folder}/${path}`;
    if ((await fileHash(workspace, target)) === hash) await removeFromWorkspace(workspace, target, "file", "folders");
  }
  const folders = foldersAbove([`${folder}/`, ...Object.keys(files).map((path) => `${folder}/${path}`)]);
  for (const path of [...folders].sort((left, right) => right.length - left.length)) {
    await removeFromWorkspace(workspace, path, "folder", "folders");
  }
}

/** Returns the path of a folder with all symlinks resolved, relative to the workspace. Creates it if necessary. */
async function realFolder(workspace: string, folder: string): Promise<string> {
  const real = await withFolder(workspace, folder, { createsFolders: true }, async (_folder, path) => path);
  if (real === null) throw new Error("The folder for skills was removed while it was created.");
  return real;
}

/** Returns the hash of a file of the workspace; null if it does not exist. */
async function fileHash(workspace: string, path: string): Promise<string | null> {
  const file = await openContent(workspace, path);
  return file === null ? null : hashOfFile(file);
}
