import { existsSync } from "node:fs";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AffectedFiles, RewindPreview } from "../../../generated/gateway/types.ts";
import { isVersioned, privatePermissions } from "../../files/workspace/file-mode.ts";
import type { PathPermissions } from "../../files/workspace/versions/write-version.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { Git } from "../git/git.ts";
import { mirroredRef } from "../git/session-base.ts";
import type { CheckpointScope } from "./checkpoint-scope.ts";
import type { RepositoryPlan } from "./repository-plan.ts";
import type { RewindPlan } from "./rewind-plan.ts";

/** Everything that a rewind does to a workspace. */
export interface WorkspacePlan {
  readonly workspace: string;
  /** Whether the workspace is a user's folder. */
  readonly isInPlace: boolean;
  readonly files: RewindPlan;
  /** Number of changed files that have no version, and whose paths are unknown. */
  readonly unversioned: number;
  readonly repository: RepositoryPlan | null;
  /** Null if no checkpoint is restored. */
  readonly scope: CheckpointScope | null;
}

/** Files that do not return to their earlier state. */
export interface LeftFiles {
  readonly paths: readonly string[];
  /** Number of further files. */
  readonly unnamed: number;
}

/** Returns the files that neither their versions nor the checkpoint restore. */
export async function leftFiles(plan: WorkspacePlan): Promise<LeftFiles> {
  const { scope } = plan;
  if (scope === null) return { paths: [...plan.files.left], unnamed: plan.unversioned };
  // Versions restore the files of nested repositories and submodules.
  const staying = (folder: string) => (plan.files.targets.some(({ path }) => path.startsWith(`${folder}/`)) ? `${folder}/.git` : folder);
  const paths = new Set([...scope.kept, ...[...scope.stayingSubmodules(plan.isInPlace), ...newlySkipped(plan)].map(staying)]);
  for (const path of plan.files.left) if (!(await scope.covers(path))) paths.add(path);
  return { paths: [...paths], unnamed: 0 };
}

/** Returns the nested repositories and unreadable files that the rewound turns have created. A checkpoint has no copy, so they stay. */
function newlySkipped({ repository, scope, files }: WorkspacePlan): string[] {
  if (typeof repository?.target !== "object") return [];
  const others = new Set([...repository.target.skipped, ...files.targets].map(({ path }) => path));
  const skipped = (repository.present?.skipped ?? []).filter(({ path }) => !others.has(path));
  return skipped
    .filter(({ path, reason, unreadable }) => reason === "repository" || (unreadable && !scope?.has(path)))
    .map(({ path }) => path);
}

/**
 * Returns the permissions of the files and folders that are private after a rewind. Git writes files with the default ones.
 *
 * @param former those that the rewound turns have recorded
 * @param last see `PrivatePaths`
 */
export async function privateFiles(
  { workspace, scope }: WorkspacePlan,
  former: ReadonlyMap<string, number>,
  last: PathPermissions,
): Promise<PathPermissions> {
  const permissions = new Map([...last, ...former]);
  for (const path of (await scope?.written()) ?? []) {
    const facts = permissions.has(path) ? null : await statWorkspaceEntry(workspace, path);
    const bits = facts?.isFile() ? privatePermissions(facts) : undefined;
    if (bits !== undefined) permissions.set(path, bits);
  }
  return [...permissions];
}

/** Returns the files that a rewind deletes, restores and leaves. */
export async function affectedFiles(plan: WorkspacePlan): Promise<Pick<RewindPreview, "deleted" | "restored" | "left">> {
  const { scope } = plan;
  const deleted = new Set(await scope?.deleted());
  const restored = new Set(await scope?.written());
  const exists = async (path: string) => isVersioned(await statWorkspaceEntry(plan.workspace, path));
  const hidden = scope?.hidden(plan.repository?.present?.ignored ?? []);
  for (const { path, hash, obstacles = [] } of plan.files.targets) {
    if (!hidden?.has(path) && (await scope?.covers(path))) continue;
    if (hash !== null) restored.add(path);
    for (const removed of hash === null ? [path] : obstacles) if (await exists(removed)) deleted.add(removed);
  }
  if (plan.repository?.target === "remove") deleted.add(".git");
  const { paths, unnamed } = await leftFiles(plan);
  return { deleted: affected([...deleted]), restored: affected([...restored]), left: affected(paths, unnamed) };
}

/**
 * Returns the commits that a rewind drops, and the branch that it checks out.
 *
 * @param delivered commits that users have delivered or pushed
 * @param pushed the mirror and the session's branch, which the agent may have pushed; null if the session has no mirror
 */
export async function affectedCommits(
  plan: RepositoryPlan | null,
  delivered: readonly string[],
  pushed: { readonly mirror: string; readonly branch: string | undefined } | null,
): Promise<Pick<RewindPreview, "commits" | "deliveredCommits" | "branch">> {
  if (plan === null || plan.target === "keep") return { commits: [], deliveredCommits: [] };
  const { store, present, target } = plan;
  const { head = null, branch = null } = target === "remove" ? {} : target;
  const checkedOut = branch === null || branch === present?.branch ? {} : { branch };
  if (!present?.head || present.head === head) return { commits: [], deliveredCommits: [], ...checkedOut };
  const revisions = (tips: readonly string[]) => ({ input: `${[...tips, ...(head === null ? [] : [`^${head}`])].join("\n")}\n` });
  const log = ["log", "-z", "--topo-order", "--format=%H%s", `--max-count=${LIMITS.rewindPreviewCommits}`, "--stdin"];
  const lines = await store.git.records(log, revisions([present.head]));
  const commits = lines.map((line) => ({ commit: line.slice(0, 40), subject: line.slice(40) }));
  const tips = [...delivered, ...(pushed === null ? [] : await branchTips(pushed.mirror, pushed.branch ?? present.branch))];
  const reached = tips.length === 0 ? "" : await store.git.text(["rev-list", "--ignore-missing", "--stdin"], revisions(tips));
  return { commits, deliveredCommits: commits.map(({ commit }) => commit).filter((commit) => reached.includes(commit)), ...checkedOut };
}

/** Whether a rewind changes HEAD, the branch, the index or an unfinished merge. */
export function changesRepository(plan: RepositoryPlan | null): boolean {
  if (plan === null || plan.target === "keep") return false;
  const { target, present } = plan;
  if (target === "remove" || target.head !== present?.head || target.branch !== present.branch) return true;
  return target.index !== present.index || target.conflicts !== present.conflicts || target.merging?.join() !== present.merging?.join();
}

async function branchTips(mirror: string, branch: string | null): Promise<string[]> {
  if (branch === null || !existsSync(mirror)) return [];
  const refs = [undefined, "*"].map((remote) => mirroredRef(remote, `refs/heads/${branch}`));
  const { output } = await Git.outside(mirror).run(["for-each-ref", "--format=%(objectname)", ...refs]);
  return output.toString().split("\n").slice(0, -1);
}

function affected(paths: readonly string[], unnamed = 0): AffectedFiles {
  return { count: paths.length + unnamed, paths: paths.toSorted().slice(0, LIMITS.rewindPreviewPaths) };
}
