import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { safeMessage } from "../../../core/security/error-message.ts";
import type { CheckpointStore } from "../../../sessions/git/checkpoint-store.ts";
import { GitError } from "../../../sessions/git/git.ts";
import { copyVerified, pointersAmong } from "../../../sessions/git/lfs-content.ts";
import { resolveRevisions } from "../../../sessions/git/store-queries.ts";
import { withEmptyRepository } from "../../git-commands.ts";
import type { PushRemote } from "./remote-branches.ts";

const FAILED = "The files in Git LFS cannot be pushed";

export interface LfsPush {
  readonly store: Pick<CheckpointStore, "git" | "path">;
  /** Absolute path of the mirror that the store borrows from, if it exists. */
  readonly mirror: string;
  readonly commit: string;
  readonly branch: string;
  /** The branches at the server, with their commits. */
  readonly branches: ReadonlyMap<string, string>;
  /** Working folders whose `.git/lfs` may have the content. */
  readonly folders: readonly string[];
  /** Absolute path of a folder that is replaced and then removed. */
  readonly scratch: string;
  readonly signal: AbortSignal;
}

/**
 * Uploads the content of the LFS pointers that a push would add. Git LFS runs in an empty repository, so that no file of a session
 * configures it.
 *
 * @throws GitError
 */
export async function pushLfsContent(remote: PushRemote, push: LfsPush): Promise<void> {
  const { store, commit, branch, branches, folders, scratch, signal } = push;
  const attributes = await store.git.run(["grep", "--quiet", "-F", "filter=lfs", commit, "--", ":(glob)**/.gitattributes"], { signal });
  if (attributes.exitCode !== 0) return;
  const resolved = await resolveRevisions(store.git, [...branches.values()], signal);
  const known = [...branches].filter((_, index) => resolved[index]);
  const input = [commit, ...known.map(([, tip]) => `^${tip}`), ""].join("\n");
  const added = await store.git.text(["rev-list", "--objects", "--no-object-names", "--stdin"], { input, signal });
  const hashes = added === "" ? new Set<string>() : await pointersAmong(store.git, added.split("\n"));
  if (hashes.size === 0) return;
  const configured = await store.git.run(["config", "--blob", `${commit}:.lfsconfig`, "--get-regexp", "^lfs\\.(push)?url$"]);
  if (configured.exitCode === 0) throw new GitError(`${FAILED}: .lfsconfig names a server of its own, which the gateway does not support.`);

  await withEmptyRepository(scratch, async (local) => {
    // Git LFS follows neither relative nor nested alternates.
    const lenders = [store.path, push.mirror].map((path) => join(path, "objects")).filter((path) => existsSync(path));
    await writeFile(join(scratch, "objects/info/alternates"), `${lenders.join("\n")}\n`);
    const refs = [`refs/heads/${branch} ${commit}`, ...known.map(([name, tip]) => `refs/remotes/origin/${name} ${tip}`)];
    await local.text(["update-ref", "--stdin"], { input: refs.map((ref) => `create ${ref}\n`).join(""), signal });
    await local.text(["config", "--", "remote.origin.url", remote.url]);
    // Content that is missing here may be at the server. Git LFS fails otherwise.
    for (const hash of hashes) {
      signal.throwIfAborted();
      const path = `lfs/objects/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`;
      for (const folder of folders) if (await copyVerified(folder, `.git/${path}`, join(scratch, path), hash)) break;
    }
    const settings = ["lfs.locksverify=false", "lfs.allowincompletepush=false", "lfs.storage=lfs", "lfs.transfer.maxretries=2"];
    const args = ["--git-dir=.", ...settings.flatMap((setting) => ["-c", setting]), "lfs", "push", "origin", branch];
    const { exitCode, output, lines } = await remote.gitIn(scratch).run(args, { signal });
    if (exitCode !== 0) throw new GitError(lfsFailure([...output.toString().split(/[\r\n]/), ...lines], scratch));
  });
}

function lfsFailure(lines: readonly string[], scratch: string): string {
  if (lines.some((line) => line.includes("'lfs' is not a git command"))) return `${FAILED}: install git-lfs on the gateway's machine.`;
  const reasons = new Set(lines.map((line) => line.trim()).filter((line) => !/^(Uploading LFS|hint: |$)/.test(line)));
  // A URL would name the proxy, and may have its key.
  return safeMessage(`${FAILED}: ${[...reasons].join(" ")}`.replaceAll(scratch, "").replace(/https?:\/\/\S+/g, "the server"));
}
