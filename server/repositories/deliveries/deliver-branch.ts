import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { namesIn } from "../../core/util/files.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { isAncestor, resolveRevisions } from "../../sessions/git/store-queries.ts";
import { copyLfsContent } from "./lfs-objects.ts";
import { addObjects, newObjects, type Staging } from "./staging.ts";

/** Files in which a worktree names the branch that it is rebasing. */
const REBASE_FILES = ["rebase-merge/head-name", "rebase-apply/head-name"];

/**
 * Sets a branch of the folder to a commit. Changes no other ref, and no file.
 *
 * @param replaces the commit of the branch that may be lost
 * @returns whether the branch has changed
 * @throws GatewayError CONFLICT
 */
export async function deliverBranch(staging: Staging, branch: string, commit: string, replaces: string | undefined): Promise<boolean> {
  const { git, bare } = staging;
  const ref = `refs/heads/${branch}`;
  const [current = null] = await resolveRevisions(git, [ref]);
  if (current === commit) return false;
  if (await isCheckedOut(staging, ref)) {
    const advice = "Merge the work instead, or switch to another branch there.";
    throw new GatewayError("CONFLICT", `The branch ${branch} is checked out in the folder or one of its worktrees. ${advice}`);
  }
  if (current !== null && current !== replaces && !(await isAncestor(bare, current, commit))) {
    throw new GatewayError("CONFLICT", `The branch ${branch} has commits in the folder that would be lost. Confirm to replace them.`, {
      details: [{ path: "/replaces", message: `must be ${current} to replace the branch` }],
    });
  }
  const objects = await newObjects(staging, commit);
  await copyLfsContent(staging, objects, false);
  await addObjects(staging, objects);
  await git.bytes(["update-ref", "--no-deref", "--create-reflog", "-m", "diminuendo: deliver", ref, commit, current ?? ""]);
  return true;
}

export async function isCheckedOut({ git, commonDir }: Staging, ref: string): Promise<boolean> {
  if ((await git.records(["worktree", "list", "--porcelain", "-z"])).includes(`branch ${ref}`)) return true;
  const linked = (await namesIn(join(commonDir, "worktrees"))).map((name) => join(commonDir, "worktrees", name));
  const files = [commonDir, ...linked].flatMap((gitDir) => REBASE_FILES.map((name) => join(gitDir, name)));
  return (await Promise.all(files.map((file) => readFile(file, "utf8").catch(nullIfMissing)))).includes(`${ref}\n`);
}
