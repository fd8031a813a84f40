import { rename } from "node:fs/promises";
import { listFolder, removeTreeInside } from "../../files/workspace/workspace.ts";
import { withFolder } from "../../files/workspace/workspace-path.ts";

/** Entries of `.git` that stay in place: they cannot make a restore fail, or were set aside earlier. */
const KEPT_GIT_ENTRIES = /^(hooks|info|lfs|modules|damaged-\d+)$/;
const MAX_GIT_ENTRIES = 100_000;

/**
 * Moves the repository of a workspace to a folder within `.git`, and calls a function that creates a new one. If that fails, the cause was
 * not the damage, and the repository is moved back.
 *
 * @returns path of the folder
 */
export async function replaceRepository(workspace: string, create: () => Promise<void>): Promise<string> {
  const aside = `.git/damaged-${Date.now()}`;
  await moveEntries(workspace, ".git", aside);
  try {
    await create();
    return aside;
  } catch (error) {
    for (const name of await movableEntries(workspace, ".git")) await removeTreeInside(workspace, `.git/${name}`);
    await moveEntries(workspace, aside, ".git");
    await removeTreeInside(workspace, aside);
    throw error;
  }
}

async function moveEntries(workspace: string, from: string, to: string): Promise<void> {
  const names = await movableEntries(workspace, from);
  await withFolder(workspace, from, {}, (source) =>
    withFolder(workspace, to, { createsFolders: true }, async (target) => {
      for (const name of names) await rename(source.entry(name), target.entry(name));
    }),
  );
}

async function movableEntries(workspace: string, folder: string): Promise<string[]> {
  const entries = await listFolder(workspace, folder, 1, MAX_GIT_ENTRIES);
  return entries.map(({ path }) => path.slice(folder.length + 1)).filter((name) => !KEPT_GIT_ENTRIES.test(name));
}
