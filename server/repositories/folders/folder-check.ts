import { stat } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { readIfExists } from "../../core/util/files.ts";
import { isSettled, stampOf } from "../../files/workspace/open-file.ts";
import { Git, gitFailure } from "../../sessions/git/git.ts";
import type { FolderAccess } from "./folder-access.ts";

const FACTS = ["--is-shallow-repository", "--show-object-format", "--is-inside-work-tree", "--git-dir", "--git-common-dir"];
/** The paths from `.git` that decide what git reports. That of a folder changes with its owner and with each new entry, such as `shallow`. */
const DECIDING = ["..", ".", "HEAD", "commondir", "config", "config.worktree", "objects", "refs"];
const MAX_KNOWN_FOLDERS = 1000;

/** The stamps of `DECIDING` with which git has last found a folder suitable. A session's start checks its folder five times. */
const suitable = new LRUCache<string, string>({ max: MAX_KNOWN_FOLDERS });

/**
 * Checks that a tenant may use a folder, and that it is the top of a repository that can be mirrored. Returns its real path.
 *
 * @throws GatewayError FORBIDDEN, NOT_FOUND; INVALID_STATE with the cause if the repository is unsuitable
 */
export async function checkRepositoryFolder(access: Pick<FolderAccess, "check">, tenantId: string, given: string): Promise<string> {
  const folder = await access.check(tenantId, given);
  if (folder.includes("\n")) throw unsuitable("The path of the folder contains a line break. Rename the folder.");
  const [gitDir, commonDir] = await gitFoldersOf(folder);
  // A worktree, a symlink or borrowed objects must not lead to a repository that the tenant could not register.
  const checkPart = (path: string) =>
    access.check(tenantId, path).catch((error: unknown) => {
      if (!(error instanceof GatewayError)) throw error;
      throw new GatewayError("FORBIDDEN", "The repository keeps data in a folder that does not exist, or that the tenant may not use.");
    });
  for (const path of new Set([gitDir, commonDir])) await checkPart(path);
  const stores = new Set([await checkPart(join(commonDir, "objects"))]);
  for (const store of stores) {
    const alternates = (await readIfExists(join(store, "info", "alternates")))?.split("\n") ?? [];
    for (const path of alternates.filter((line) => line !== "" && !line.startsWith("#"))) {
      stores.add(await checkPart(path.startsWith("/") ? path : `${store}/${path}`));
    }
  }
  return folder;
}

/** Returns the paths that decide which repository git finds in a folder, and its settings. Pure. */
export function decidingPaths(folder: string): string[] {
  return DECIDING.map((path) => join(folder, ".git", path));
}

/** Returns a text that changes with `decidingPaths`; null while a change could still go unnoticed. */
export async function stampOfFolder(folder: string): Promise<string | null> {
  const found = await Promise.all(decidingPaths(folder).map((path) => stat(path).catch(() => null)));
  return found.every((stats) => stats === null || isSettled(stats)) ? found.map((stats) => stats && stampOf(stats)).join() : null;
}

/** Returns the git directory of a folder and the common one. @throws GatewayError INVALID_STATE if the repository is unsuitable */
async function gitFoldersOf(folder: string): Promise<[gitDir: string, commonDir: string]> {
  const usual = join(folder, ".git");
  const stamp = await stampOfFolder(folder);
  if (suitable.get(folder) === stamp) return [usual, usual];
  const git = Git.outside(folder);
  // In a bare repository, git prints the other facts and then fails for the last one.
  const [{ output, lines }, settings] = await Promise.all([
    git.run(["rev-parse", "--path-format=absolute", ...FACTS, "--show-toplevel"]),
    git.run([
      "config",
      "--name-only",
      "--get-regexp",
      "^(extensions\\.partialclone|remote\\..*\\.(promisor|partialclonefilter)|include.*\\.path)$",
    ]),
  ]);
  const [isShallow, format, hasFiles, gitDir = "", commonDir = "", top] = output.toString().split("\n");
  if (commonDir === "") throw unsuitable(failureCause(lines));
  if ((hasFiles === "true" ? top : gitDir) !== folder || (top !== "" && top !== folder)) {
    throw unsuitable("The folder is not the top folder of its repository. Register the folder that git rev-parse --show-toplevel prints.");
  }
  if (format !== "sha1") throw unsuitable("The repository uses SHA-256, and the gateway supports only SHA-1.");
  if (isShallow === "true") throw unsuitable("The repository is a shallow clone. Run git fetch --unshallow in it.");
  const names = settings.output.toString();
  if (/^(extensions|remote)\./m.test(names)) {
    throw unsuitable("The repository is a partial clone, which lacks objects. Clone it without --filter.");
  }
  // The stamp does not cover included files.
  if (stamp !== null && !/^include/m.test(names) && gitDir === usual && commonDir === usual) suitable.set(folder, stamp);
  return [gitDir, commonDir];
}

function failureCause(lines: readonly string[]): string {
  const text = lines.join("\n");
  if (/dubious ownership|unsafe repository/.test(text)) {
    return "The repository belongs to another user than the gateway's, so git does not trust it. Change its owner, or register its URL.";
  }
  if (text.includes("not a git repository")) return "The folder is not a git repository. Run git init in it.";
  return gitFailure("Git cannot read the folder.", lines);
}

function unsuitable(message: string): GatewayError {
  return new GatewayError("INVALID_STATE", message);
}
