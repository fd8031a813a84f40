import { readFile, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { nullIfOutside, readInside } from "../../files/workspace/workspace-path.ts";
import { workingPath } from "./user-git.ts";

/** Returns the path of one of the user's global files of git, for the case that no setting names it. */
export function usualFile(name: string): string {
  return join(process.env["XDG_CONFIG_HOME"] || join(homedir(), ".config"), "git", name);
}

/** Like git, skips a file that cannot be read. Follows no symlink out of the working files, because an agent may have written it. */
export async function readRules(folder: string, given: string | null): Promise<Buffer> {
  if (given === null) return Buffer.alloc(0);
  const [file, inside] = [resolve(folder, given), workingPath(folder, given)];
  if (inside !== null) return (await readInside(folder, inside, LIMITS.fileBytes).catch(nullIfOutside)) ?? Buffer.alloc(0);
  const facts = await stat(file).catch(() => null);
  return (facts?.isFile() && facts.size <= LIMITS.fileBytes ? await readFile(file).catch(() => null) : null) ?? Buffer.alloc(0);
}
