/* Compares the repaired work with the approved one. Both are merged with the same base, so that only the agent's changes differ. */
import type { TestChange } from "../../../../generated/gateway/types.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { isHook } from "../../../sessions/changes/changes-operations.ts";
import type { MergedTree } from "../../../sessions/changes/trees.ts";
import type { Git } from "../../../sessions/git/git.ts";
import { resolvePaths } from "../../../sessions/git/store-queries.ts";
import { markedPaths } from "../../branch/unfinished.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { CheckpointDiff, readTexts } from "../../test-runs/checkpoint-diff.ts";
import { isRunnerFile, mayAffectRunner, settingsMerge } from "../../test-runs/runner-settings.ts";
import type { FileChange } from "../../test-runs/verdicts/file-change.ts";
import { testPathsAmong } from "../../test-runs/verdicts/test-paths.ts";
import { describeTestChanges } from "../../test-runs/verdicts/verdict-tasks.ts";
import type { Candidate } from "../stored-landing.ts";
import { Hold, type Step } from "./step.ts";

const CI_FILE =
  /^\.(github|gitea|forgejo|gitlab|circleci|buildkite|woodpecker|semaphore|teamcity|ci)\/|^ci\/|(^|\/)(Jenkinsfile|CODEOWNERS)|(^|\/|\.)(gitlab-ci|travis|drone|woodpecker|appveyor|cirrus|codecov|(azure|bitbucket)-pipelines)\.ya?ml$/i;
/** Start of the tests within a source file of Rust. */
const INLINE_TESTS = /#\[cfg\(test\)\]\s*mod \w+ \{|#\[(\w+::)?test\b/;

/**
 * Returns whether tests or their settings differ, so that the approved tests have to run too.
 *
 * @throws Hold for a change that no test run can justify
 */
export async function guardRepairs(step: Step, approved: MergedTree, { base, tree }: Candidate): Promise<boolean> {
  const { parts, landing, session, workspace, key } = step;
  const { sessionId, approval } = landing;
  const [store, command] = [await workspace.store(), approval.tests.command ?? ""];
  const diff = await CheckpointDiff.open(parts.storage.layout, { sessionId, checkpoint: approved.tree }, { sessionId, checkpoint: tree });
  const changes = await diff.paths();
  const paths = [...new Set([...changes.map(({ path }) => path), ...approved.conflicts])];
  holdFor("repair_failed", "The repair has left conflict markers in", await markedPaths(store, tree, approved.conflicts));

  const tests = await testPathsAmong(
    paths.map((path) => ({ path })),
    approval.tests.paths,
  );
  const settings: string[] = [];
  for (const path of paths.filter((each) => !tests.has(each))) {
    // A file with conflict markers cannot be parsed.
    const earlier = approved.conflicts.includes(path) ? [approval.head, base.commit] : [approved.tree];
    if (isRunnerFile(path, command) || (await hasOtherSettings(store.git, path, tree, earlier, command))) settings.push(path);
  }
  const isRestorable = (path: string) => tests.has(path) || settings.includes(path);
  const [hooksPath, scripts] = await Promise.all([parts.hooksPath(key.tenantId, session.record), packageScripts(store.git, approval.head)]);
  const selectsTests = (path: string) => !isRestorable(path) && (mayAffectRunner(path, command) || isRunnerFile(path, scripts));
  holdFor(
    "protected_files",
    "The repair has changed hooks or CI files:",
    paths.filter((path) => isHook(path, hooksPath) || CI_FILE.test(path)),
  );
  holdFor("protected_files", "The repair has changed files that decide which tests run:", paths.filter(selectsTests));
  holdFor("tests_changed", "The agent has resolved conflicts in tests or their settings:", approved.conflicts.filter(isRestorable));

  const ofTests = await describeTestChanges(key.tenantId, await diff.contents(changes.filter(({ path }) => tests.has(path))));
  const sources = await diff.contents(changes.filter(({ path }) => path.endsWith(".rs") && !tests.has(path)));
  const inline = await describeTestChanges(
    key.tenantId,
    sources.map(inlineTests).filter(({ oldText, newText }) => oldText !== newText),
  );
  const named = (kind: "removedTests" | "skippedTests") =>
    [...ofTests, ...inline].flatMap((change) => change[kind].map((name) => `"${name}"`));
  holdFor("tests_changed", "The repair has deleted", named("removedTests"));
  holdFor("tests_changed", "The repair has skipped", named("skippedTests"));
  holdFor(
    "tests_changed",
    "The repair has deleted",
    changes.flatMap(({ path, after }) => (after === null && isRestorable(path) ? path : [])),
  );
  // A check can run other tests than the test command does.
  const canRun = approval.tests.command !== null && landing.failedChecks.length === 0;
  const unproven = [...rewritten(inline), ...(canRun ? [] : [...rewritten(ofTests), ...settings])];
  holdFor("tests_changed", "The repair has changed tests or settings whose approved version the gateway cannot run:", unproven);
  return paths.some(isRestorable);
}

function holdFor(reason: Hold["reason"], summary: string, items: readonly string[]): void {
  if (items.length > 0) throw new Hold(reason, `${summary} ${abbreviatedPaths(items)}.`);
}

/** A new file that a runner loads by its name can affect all other tests. */
function rewritten(changes: readonly TestChange[]): string[] {
  const onlyAdds = ({ change, path }: TestChange) =>
    ["created", "extended"].includes(change) && !/(conftest|setup|helper)[^/]*$|\.opts$/i.test(path);
  return changes.filter((change) => !onlyAdds(change)).map(({ path }) => path);
}

function inlineTests({ path, oldText, newText }: FileChange): FileChange {
  const testsOf = (text: string | null) => (text !== null && INLINE_TESTS.test(text) ? text.slice(text.search(INLINE_TESTS)) : null);
  return { path, oldText: testsOf(oldText), newText: testsOf(newText) };
}

/** Whether a file such as `package.json` has other settings for the test runner than in one of some earlier trees. */
async function hasOtherSettings(git: Git, path: string, tree: string, earlier: readonly string[], command: string): Promise<boolean> {
  const merge = settingsMerge(path);
  if (merge === undefined) return false;
  const [present = "", ...others] = await Promise.all([tree, ...earlier].map(async (each) => (await readText(git, each, path)) ?? "{}"));
  return others.some((text) => merge(present, text, command) !== present);
}

/** Returns the commands in `package.json`, which can name further scripts. */
async function packageScripts(git: Git, commit: string): Promise<string> {
  const manifest = parsedJson((await readText(git, commit, "package.json")) ?? "");
  return isRecord(manifest) && isRecord(manifest["scripts"]) ? Object.values(manifest["scripts"]).join(" ") : "";
}

async function readText(git: Git, tree: string, path: string): Promise<string | undefined> {
  const [id] = await resolvePaths(git, tree, [path]);
  return id ? (await readTexts(git, new Set([id]))).get(id) : undefined;
}
