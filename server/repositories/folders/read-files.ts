import { decodeLossily } from "../../../packages/text-files/decode-text.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";

/** Maximum size of a file that is read. */
export const MAX_FILE_BYTES = 64 * 1024;

/** Contents of files by path; null for a symlink, or a file that is too large. */
export type FileContents = ReadonlyMap<string, Buffer | null>;

/** Reads those of some files that a folder has. A symlink is not read, because it could lead to a secret. */
export async function readFiles(folder: string, paths: readonly string[]): Promise<FileContents> {
  const contents = new Map<string, Buffer | null>();
  for (const path of paths) {
    const facts = await statWorkspaceEntry(folder, path).catch(() => null);
    if (facts !== null) contents.set(path, facts.isFile() ? await readInside(folder, path, MAX_FILE_BYTES).catch(() => null) : null);
  }
  return contents;
}

/** Returns the lines by which a person judges a file. Pure. @param content see `FileContents` */
export function linesOf(content: Buffer | null): string[] {
  if (content === null) return ["(a link, a folder or a very large file)"];
  return decodeLossily(content)
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== "");
}
