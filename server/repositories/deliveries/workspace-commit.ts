import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { streamOutput } from "../../sessions/changes/tree-diff.ts";
import { configVariables, Git } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { readHead } from "../../sessions/git/read-head.ts";
import { resolveRevisions } from "../../sessions/git/store-queries.ts";
import { fields, joined } from "../../sessions/git/work-tree.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { type Author, asUser, authorVariables } from "../folders/user-git.ts";
import { NO_PROGRAMS } from "../git-commands.ts";
import { HookOutput } from "./hook-output.ts";

/** A commit whose trees are in the session's store. */
export interface PlannedCommit {
  readonly store: Git;
  readonly message: string;
  readonly author: Author;
  /** HEAD of the reviewed checkpoint, and its tree. */
  readonly head: string | null;
  readonly headTree: string;
  readonly tree: string;
  /** Tree of the index afterwards. */
  readonly index: string;
  /** Whether some changed files stay uncommitted. */
  readonly isPartial: boolean;
  /** Whether some of those are not personal files. */
  readonly omitsWork: boolean;
  /** If false, no program runs that the workspace names. */
  readonly runsHooks: boolean;
  /** See `hookGit`. */
  readonly isOfUser: boolean;
}

/** Whether git may run what a workspace names. Without isolation, a hook would let an agent that may only write files run commands. */
export async function mayRunHooks(
  { sandboxPolicy, catalogues }: Pick<SessionParts, "catalogues" | "sandboxPolicy">,
  tenantId: string,
  agentType: string,
): Promise<boolean> {
  return sandboxPolicy.isolationOf(agentType) !== undefined || (await catalogues.of(tenantId, agentType)).runsCommands(agentType);
}

/** Returns git for commands that run hooks. @param isOfUser whether, without a sandbox, they get the environment of the gateway's user */
export function hookGit({ sandbox, workspace, isIsolated, hookEnvironment }: GitPlace, isOfUser: boolean): Git {
  // Hook managers download their tools with git.
  const variables = { ...hookEnvironment, ...configVariables([["maintenance.auto", "false"]]), GIT_ALLOW_PROTOCOL: "file:http:https" };
  return new Git(isOfUser && !isIsolated ? asUser(sandbox) : sandbox, workspace, variables);
}

/**
 * Commits a tree of the store in a workspace. The commit has its own index, so the workspace's index is unchanged if it fails.
 *
 * @param hookSettings settings for hooks, as `KEY=VALUE`. They take precedence over those of the workspace
 * @throws GatewayError CONFLICT, INVALID_STATE
 * @throws GitError
 */
export async function commitInWorkspace(place: GitPlace, plan: PlannedCommit, hookSettings: readonly string[] = []): Promise<void> {
  const { sandbox, workspace, scratch, reports } = place;
  const { store, head, headTree, tree, index } = plan;
  const signal = AbortSignal.timeout(LIMITS.commitTimeout);
  const author = authorVariables(plan.author);
  const plain = new Git(sandbox, workspace, { ...author, ...configVariables(NO_PROGRAMS), GIT_ALLOW_PROTOCOL: "none" });
  const output = new HookOutput(reports);
  try {
    const entries = fields(await plain.bytes(["ls-files", "-z", "-t"], { signal }));
    const tagged = (tag: string) => entries.flatMap((entry) => (entry[0] === tag ? entry.slice(2) : []));
    const merged = await checkState(plain, workspace, plan, tagged("M").length > 0, signal);
    // Git skips the objects that the workspace has.
    const packing = ["-c", "pack.compression=1", "pack-objects", "--revs", "--stdout", "--quiet", "--window=0"];
    const pack = streamOutput(store, packing, { input: `${tree}\n${index}\n^${headTree}\n`, signal });
    await plain.bytes(["unpack-objects", "-q"], { input: pack, signal });
    // A new index has no marks, and files that a sparse checkout leaves out would then count as deleted.
    const marked = tagged("S");
    const readTree = async (git: Git, id: string) => {
      await git.bytes(["read-tree", id], { signal });
      if (marked.length === 0) return;
      const present = new Set(fields(await git.bytes(["ls-files", "-z"], { signal })));
      await git.bytes(["update-index", "--skip-worktree", "-z", "--stdin"], {
        input: joined(marked.filter((path) => present.has(path))),
        signal,
      });
    };
    if (!plan.runsHooks) {
      // Without the times of files in the index, git compares no working file, and so starts no filter.
      const parents = [head, merged].flatMap((parent) => (parent === null ? [] : ["-p", parent]));
      const input = `${plan.message.trim()}\n`;
      const commit = await plain.text(["commit-tree", "--no-gpg-sign", ...parents, tree], { input, signal });
      await readTree(plain, index);
      await plain.bytes(["update-ref", "-m", "commit", "HEAD", commit, head ?? ""], { signal });
      if (merged !== null) await plain.bytes(["update-ref", "-d", "MERGE_HEAD"], { signal });
      return;
    }
    const indexed = { GIT_INDEX_FILE: join(scratch, "index") };
    await readTree(plain.with(indexed), tree);
    const git = hookGit(place, plan.isOfUser).with({ ...author, ...indexed });
    const hooks = hookSettings.flatMap((setting) => ["-c", setting]);
    const args = [...hooks, "commit", "--quiet", "--no-gpg-sign", "--cleanup=whitespace", "--file=-"];
    const exit = await git.run(args, { input: plan.message, signal, onLine: output.add }).catch((error: unknown) => {
      if (!signal.aborted) throw error;
      return null;
    });
    // Also if `post-commit` was stopped.
    await updateIndex(plain, workspace, plan);
    signal.throwIfAborted();
    if (exit?.exitCode !== 0) throw output.rejection("The commit was rejected, usually by a hook of the repository.");
  } catch (error) {
    if (!signal.aborted) throw error;
    throw output.rejection(`The commit and its hooks took longer than ${LIMITS.commitTimeout / 60_000} minutes.`);
  }
}

/** Returns the commit that is being merged; null if there is none. */
async function checkState(
  git: Git,
  workspace: string,
  plan: PlannedCommit,
  hasConflicts: boolean,
  signal: AbortSignal,
): Promise<string | null> {
  const isMerging = (await statWorkspaceEntry(workspace, ".git/MERGE_HEAD")) !== null;
  const [merged = null] = isMerging ? await resolveRevisions(git, ["MERGE_HEAD"], signal) : [];
  if ((await readHead(workspace))?.commit !== plan.head)
    throw new GatewayError("CONFLICT", "Another commit was checked out meanwhile. Review the changes again.");
  for (const folder of ["rebase-merge", "rebase-apply"]) {
    if ((await statWorkspaceEntry(workspace, `.git/${folder}`)) === null) continue;
    throw new GatewayError("INVALID_STATE", "A rebase is in progress. Ask the agent to complete or abort it.");
  }
  if (hasConflicts) {
    throw new GatewayError("INVALID_STATE", "Some files have unresolved conflicts. Ask the agent to resolve and stage them.");
  }
  if (merged !== null && plan.omitsWork) {
    throw new GatewayError(
      "INVALID_STATE",
      "A merge is in progress, and its commit must contain all files but personal ones. Commit without paths.",
    );
  }
  if (merged === null && plan.tree === plan.headTree) throw new GatewayError("INVALID_STATE", "There is nothing to commit.");
  return merged;
}

/** Brings the committed files into the workspace's index, as the hooks have left them. No-op if there is no new commit. */
async function updateIndex(git: Git, workspace: string, { head, headTree, isPartial }: PlannedCommit): Promise<void> {
  const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
  if ((await readHead(workspace))?.commit === head) return;
  if (!isPartial) return void (await git.bytes(["reset", "--quiet"], { signal }));
  const input = await git.bytes(["diff-tree", "-r", "-z", "--name-only", headTree, "HEAD", "--"], { signal });
  if (input.length === 0) return;
  await git.bytes(["--literal-pathspecs", "reset", "--quiet", "--pathspec-from-file=-", "--pathspec-file-nul"], {
    input,
    signal,
  });
}
