import { existsSync } from "node:fs";
import { join } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { changedPaths, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import { mergeTree } from "../../sessions/changes/trees.ts";
import { EMPTY_TREE } from "../../sessions/git/checkpoint.ts";
import { configVariables, decodePath, type Git, splitBytes } from "../../sessions/git/git.ts";
import { mergeBase, resolveRevisions } from "../../sessions/git/store-queries.ts";
import { readCheckedOut } from "../folders/folder-git.ts";
import { folderSettings } from "../folders/user-git.ts";
import { NO_PROGRAMS, OPERATIONS } from "../git-commands.ts";
import { deliverBranch, isCheckedOut } from "./deliver-branch.ts";
import { FolderFiles } from "./folder-files.ts";
import type { SessionConventions } from "./git-conventions.ts";
import { copyLfsContent } from "./lfs-objects.ts";
import { expectNoNewFilters } from "./new-filters.ts";
import { addObjects, filesConflict, folderAttributes, newObjects, type Staging } from "./staging.ts";
import { writeFolder } from "./write-folder.ts";

/** The folder's branch after a merge. */
interface Merged {
  readonly branch: string;
  readonly commit: string;
  readonly isChanged: boolean;
  /** See `SessionConventions.finishMerge`. */
  readonly warning?: string;
}

export interface MergeTarget {
  /** By default the branch that is checked out. Another one can only be fast-forwarded. */
  readonly branch?: string | undefined;
  readonly expectedBase?: string | undefined;
  /** The changes from `expectedBase` to the commit, if the commit is known to contain that one. */
  readonly forward?: readonly TreeChange[] | undefined;
}

/**
 * Merges a commit into the branch that is checked out in the folder. The merge is computed apart, so that the folder only fast-forwards.
 *
 * @param source name of the session's branch, for the message
 * @throws GatewayError CONFLICT, INVALID_STATE
 */
export async function deliverMerge(
  staging: Staging,
  source: string,
  commit: string,
  conventions: SessionConventions | null,
  { branch: wanted, expectedBase, forward }: MergeTarget = {},
): Promise<Merged> {
  const { git, bare } = staging;
  const current = await checkedOut(staging);
  const isElsewhere = wanted !== undefined && wanted !== current.branch;
  if (!isElsewhere) expectMergeable(staging, current.branch);
  const branch = wanted ?? current.branch;
  const head = isElsewhere ? await tipOf(git, branch) : current.head;
  if ((expectedBase ?? head) !== head) {
    const details = [{ path: "/expectedBase", message: `must be ${head ?? "omitted"}` }];
    throw new GatewayError("CONFLICT", `The branch ${branch} is not at the expected commit. Nothing was changed.`, { details });
  }
  // The members of a team may only merge into the branch that the operator has checked out.
  if (isElsewhere && conventions === null)
    throw new GatewayError("INVALID_STATE", `The branch ${branch} is not checked out in the folder.`);
  if (isElsewhere && (await isCheckedOut(staging, `refs/heads/${branch}`)))
    throw new GatewayError("INVALID_STATE", `The branch ${branch} is being rebased, or is checked out in another worktree. Free it first.`);
  if (isElsewhere) return { branch, commit, isChanged: await deliverBranch(staging, branch, commit, undefined) };
  const merged = head === null || forward !== undefined ? commit : await merge(staging, { branch, head, source, commit }, conventions);
  if (merged === head) return { branch, commit: merged, isChanged: false };
  const before = head ?? EMPTY_TREE;
  const changes = forward ?? (await changedPaths(bare, before, merged));
  await expectNoNewFilters(staging.bare, await folderSettings(staging.folder), changes);
  await expectUntouched(staging, changes);
  const objects = await newObjects(staging, merged);
  await copyLfsContent(staging, objects, true);
  await addObjects(staging, objects);
  // Hooks and signing can take minutes, and git merges into whatever is checked out then.
  const latest = await checkedOut(staging);
  expectMergeable(staging, latest.branch);
  if (latest.branch !== branch || latest.head !== head) {
    throw new GatewayError("CONFLICT", `The folder has left this commit of ${branch} during the merge. Nothing was changed. Try again.`);
  }
  // The options of the branch could ask for a squash.
  const environment = { ...configVariables([...NO_PROGRAMS, [`branch.${branch}.mergeOptions`, ""]]), GIT_REFLOG_ACTION: `merge ${source}` };
  const options = ["--quiet", "--ff-only", "--no-overwrite-ignore", "--no-autostash", "--no-stat"];
  await writeFolder(staging, {
    changes,
    write: (signal) => git.run(["merge", ...options, merged], { environment, signal }),
    isComplete: async () => (await tipOf(git, branch)) === merged,
    // Git writes the index before the branch, which may be locked.
    revert: () => git.bytes(["read-tree", "-i", "-m", merged, before]),
  });
  return { branch, commit: merged, isChanged: true, ...omitUndefined({ warning: await conventions?.finishMerge() }) };
}

/** Returns the branch that is checked out, and its commit. The name is empty if HEAD is detached. */
async function checkedOut({ folder, git }: Staging): Promise<{ branch: string; head: string | null }> {
  const usual = await readCheckedOut(folder);
  if (usual !== null) return usual;
  const branch = await git.text(["branch", "--show-current"]);
  return { branch, head: await tipOf(git, branch) };
}

async function tipOf(git: Git, branch: string): Promise<string | null> {
  return (await resolveRevisions(git, [`refs/heads/${branch}`]))[0] ?? null;
}

function expectMergeable({ gitDir }: Staging, branch: string): void {
  for (const [entry, operation] of Object.entries({ MERGE_HEAD: "merge", ...OPERATIONS })) {
    if (!existsSync(join(gitDir, entry))) continue;
    throw new GatewayError("INVALID_STATE", `A ${operation} is in progress in the folder. Complete or abort it first.`);
  }
  if (branch !== "") return;
  throw new GatewayError("INVALID_STATE", "No branch is checked out in the folder. Switch to one, or deliver the work as a branch.");
}

/** Returns a commit that contains both. */
async function merge(
  staging: Staging,
  sides: { branch: string; head: string; source: string; commit: string },
  conventions: SessionConventions | null,
): Promise<string> {
  const [{ bare, scratch, merging }, { branch, head, source, commit }] = [staging, sides];
  const base = await mergeBase(bare, head, commit);
  if (base === head) return commit;
  if (base === commit) return head;
  if (base === null) {
    throw new GatewayError("INVALID_STATE", `The work has no commit in common with ${branch}. Apply it, or deliver it as a branch.`);
  }
  const { tree, isClean, conflicts } = await mergeTree(merging, head, commit, await folderAttributes(staging));
  if (!isClean) {
    throw filesConflict(
      "/commit",
      conflicts,
      `The work conflicts with ${branch}`,
      `Ask the agent to fetch and merge ${branch} of the folder.`,
    );
  }
  const message = `Merge branch '${source}' into ${branch}\n`;
  const input = (await conventions?.checkMerge(message)) ?? message;
  const merged = await bare.text(["commit-tree", "-p", head, "-p", commit, tree], { input });
  return (await conventions?.signMerge(scratch, merged)) ?? merged;
}

/** Git would reject most of these, too, but not name them reliably, and overwrites ignored files on a branch without commits. */
async function expectUntouched({ git, folder }: Staging, changes: readonly TreeChange[]): Promise<void> {
  const status = await git.bytes(["status", "--porcelain", "-z", "--no-renames", "--untracked-files=no", "--ignore-submodules=all"]);
  const dirty = new Set(splitBytes(status, "\0").map((entry) => decodePath(entry.subarray("XY ".length))));
  const lost = [
    ...changes.map(({ path }) => path).filter((path) => dirty.has(path)),
    ...(await new FolderFiles(folder, changes).obstacles(changes)),
  ];
  if (lost.length === 0) return;
  const cause = "The merge would overwrite uncommitted, untracked, ignored or protected files of the folder";
  throw filesConflict("/how", lost, cause, "Commit or move them, or apply the work instead.");
}
