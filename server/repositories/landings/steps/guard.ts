/* Compares the repaired work with the cleared one. Both are merged with the same base, so that only the repairs differ. */
import { isHook } from "../../../sessions/changes/changes-operations.ts";
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import { type MergedTree, mergeTree } from "../../../sessions/changes/trees.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { type Candidate, clearedOf, type Unread } from "../stored-landing.ts";
import { Hold, type Step } from "./step.ts";

const CI_FILE =
  /^\.(github|gitea|forgejo|gitlab|circleci|buildkite|woodpecker|semaphore|teamcity|ci)\/|^ci\/|(^|\/)(Jenkinsfile|CODEOWNERS)|(^|\/|\.)(gitlab-ci|travis|drone|woodpecker|appveyor|cirrus|codecov|(azure|bitbucket)-pipelines)\.ya?ml$/i;

/** @throws Hold if hooks, CI files or installed packages differ from the approved ones, whoever has written them */
export async function expectUnprotected({ parts, key, session, workspace }: Step, approved: MergedTree, tree: string): Promise<void> {
  const [{ git }, hooksPath] = [await workspace.store(), await parts.hooksPath(key.tenantId, session.record)];
  const changed = new Set([...(await changedPaths(git, approved.tree, tree)).map(({ path }) => path), ...approved.conflicts]);
  const paths = [...changed].filter((path) => isHook(path, hooksPath) || CI_FILE.test(path) || path.split("/").includes("node_modules"));
  if (paths.length > 0)
    throw new Hold("protected_files", `The repair has changed hooks, CI files or installed packages: ${abbreviatedPaths(paths)}.`);
}

/** Returns the changes since the cleared commit that the two sides do not explain; undefined if there are none. */
export async function findUnread({ landing, workspace }: Step, { base, tree }: Candidate): Promise<Unread | undefined> {
  if (clearedOf(landing) === landing.work.head) return undefined;
  const { git } = await workspace.store();
  const merged = await mergeTree(await workspace.store(), clearedOf(landing), base.commit);
  const paths = [...new Set([...(await changedPaths(git, merged.tree, tree)).map(({ path }) => path), ...merged.conflicts])];
  return paths.length === 0 ? undefined : { from: merged.tree, to: tree, paths };
}
