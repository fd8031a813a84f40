import { randomBytes } from "node:crypto";
import { commitFiles } from "../../../test/fixtures/git-repository.ts";

export const DATA_BYTES = 256 * 1024;

/** Makes a workspace a repository with the file `data`. */
export async function fillWorkspace(folder: string): Promise<void> {
  await commitFiles(folder, { data: randomBytes(DATA_BYTES) });
}
