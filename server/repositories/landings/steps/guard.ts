/* Compares the repaired work with the cleared one. Both are merged with the same base, so that only the repairs differ. */
import { isHook } from "../../../sessions/changes/changes-operations.ts";
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import type { MergedTree } from "../../../sessions/changes/trees.ts";
import { isAncestor, mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { unexplained } from "../explained/explained-tree.ts";
import { authorOfNewCode, type Candidate, clearedOf, isAllUnread, type Unread } from "../stored-landing.ts";
import { Hold, type Step } from "./step.ts";

const CI_FILE =
  /^\.(github|gitea|forgejo|gitlab|circleci|buildkite|woodpecker|semaphore|teamcity|ci)\/|^ci\/|(^|\/)(Jenkinsfile|CODEOWNERS)|(^|\/|\.)(gitlab-ci|travis|drone|woodpecker|appveyor|cirrus|codecov|(azure|bitbucket)-pipelines)\.ya?ml$/i;

/** @throws Hold if hooks, CI files or installed packages differ from the approved ones, whoever has written them */
export async function expectUnprotected(
  { parts, key, landing, session, workspace }: Step,
  approved: MergedTree,
  tree: string,
): Promise<void> {
  const [{ git }, hooksPath] = [await workspace.store(), await parts.hooksPath(key.tenantId, session.record)];
  const changed = new Set([...(await changedPaths(git, approved.tree, tree)).map(({ path }) => path), ...approved.conflicts]);
  const paths = [...changed].filter((path) => isHook(path, hooksPath) || CI_FILE.test(path) || path.split("/").includes("node_modules"));
  if (paths.length > 0)
    throw new Hold(
      "protected_files",
      `${authorOfNewCode(landing)} has changed hooks, CI files or installed packages: ${abbreviatedPaths(paths)}.`,
    );
}

/** Whether the two sides explain the work, as the merge of the cleared commit with that commit of the base which the work contains. */
export async function isExplained({ landing, workspace }: Step, base: string): Promise<boolean> {
  const [cleared, { head }] = [clearedOf(landing), landing.work];
  if (cleared === head) return true;
  if (isAllUnread(landing)) return false;
  const store = await workspace.store();
  const contained = await mergeBase(store.git, head, base);
  return contained !== null && (await unexplained(store, cleared, contained, await treeOf(store.git, head))) === undefined;
}

/** Returns the changes since the cleared commit that the two sides do not explain; undefined if there are none. */
export async function findUnread(step: Step, { base, baseTree, tree }: Candidate): Promise<Unread | undefined> {
  const { landing, workspace } = step;
  const store = await workspace.store();
  if (isAllUnread(landing))
    return { from: baseTree, to: tree, paths: (await changedPaths(store.git, baseTree, tree)).map(({ path }) => path) };
  // What the base has added since the repair may lie between the parts of a resolution.
  if (!(await isAncestor(store.git, base.commit, landing.work.head)) && (await isExplained(step, base.commit))) return undefined;
  return clearedOf(landing) === landing.work.head ? undefined : unexplained(store, clearedOf(landing), base.commit, tree);
}
