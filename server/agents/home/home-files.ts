import { removeTreeInside, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside, readInside } from "../../files/workspace/workspace-path.ts";

/* Programs of a session can write to its home, so every access follows the rules of a workspace: no symlink leads out of the folder. */

/** Maximum size of a file of settings. That of Claude Code grows with each project. */
const MAX_FILE_BYTES = 16 * 1024 ** 2;

/** Returns the text of a file; null if it is missing, too large or outside of the folder. */
export async function readHomeFile(folder: string, path: string): Promise<string | null> {
  return (await readInside(folder, path, MAX_FILE_BYTES).catch(nullIfOutside))?.toString() ?? null;
}

/** Writes a file atomically. Only its owner can read a new one. */
export function writeHomeFile(folder: string, path: string, text: string): Promise<void> {
  return writeWorkspaceFile(folder, path, text, 0o600);
}

/** Sets lines of the form `name=value` in a file, and keeps its other ones. Returns whether that has changed it. */
export async function setInHomeFile(folder: string, path: string, settings: Readonly<Record<string, string>>): Promise<boolean> {
  const [before, names] = [(await readHomeFile(folder, path)) ?? "", Object.keys(settings).map((name) => name.trim())];
  const others = before.split("\n").filter((line) => line !== "" && !names.includes(line.split("=")[0]?.trim() ?? ""));
  const after = [...others, ...Object.entries(settings).map(([name, value]) => `${name}=${value}`), ""].join("\n");
  if (after !== before) await writeHomeFile(folder, path, after);
  return after !== before;
}

/** Removes a file, a symlink or a folder with its content. No-op if it is missing, or outside of the folder. */
export async function removeFromHome(folder: string, path: string): Promise<void> {
  await removeTreeInside(folder, path).catch(nullIfOutside);
}
