/* The mechanical checks that unread code has to pass before a reviewer reads it. */
import type { TestChange } from "../../../../generated/gateway/types.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import { EMPTY_TREE } from "../../../sessions/git/checkpoint.ts";
import { mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { markedPaths } from "../../branch/unfinished.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { CheckpointDiff, readText } from "../../test-runs/checkpoint-diff.ts";
import { isRunnerFile, mayAffectRunner, scriptsOf, settingsMerge } from "../../test-runs/runner-settings.ts";
import { withTestRuns } from "../../test-runs/test-worker.ts";
import type { FileChange } from "../../test-runs/verdicts/file-change.ts";
import { testPathMatcher, testPathsAmong } from "../../test-runs/verdicts/test-paths.ts";
import { countPassed, describeTestChanges } from "../../test-runs/verdicts/verdict-tasks.ts";
import type { LandingEvent } from "../landing-events.ts";
import { candidateOf, clearedOf, type Unread } from "../stored-landing.ts";
import { CandidateRuns } from "./candidate-runs.ts";
import { Hold, type Step } from "./step.ts";

/** Start of the tests within a source file of Rust. */
const INLINE_TESTS = /#\[cfg\(test\)\]\s*mod \w+ \{|#\[(\w+::)?test\b/;
/** Entries of `package.json` that run programs during an installation or a commit. */
const AUTOMATIC_ENTRY = /^((pre|post)?(install|prepare)|prepublish|husky|lint-staged|simple-git-hooks)$/;

/** The meaning of a file for these checks. The run of the approved tests restores only `test` and `settings`. */
type Role = "test" | "settings" | "protected" | "code";

/** Returns the hold of a landing whose unread code must not go to a reviewer; null if it may. Can run tests. @throws Hold instead */
export async function checkBeforeReview(step: Step): Promise<LandingEvent | null> {
  const { parts, key, landing, signal } = step;
  const [{ id, sessionId, work, approval }, { unread }] = [landing, candidateOf(landing)];
  if (unread === undefined) return null;
  await expectKnownTests(step, unread);
  await checkTestFiles(step, unread);
  if (approval.tests.command === null) return null;
  const [{ tenantId }, group] = [key, `${id}.${key.step}`];
  const request = { tenantId, sessionId, checkpoint: work.checkpoint, settings: approval.tests, group, signal };
  return withTestRuns(parts, request, async (run) => {
    const runs = new CandidateRuns(step, run);
    const message = await approvedTestsProblem(step, runs, unread);
    return message === null ? null : { type: "held", reason: "tests_changed", message, notes: runs.notes };
  });
}

/** The other checks would pass for any repair of tests that they do not recognize. */
async function expectKnownTests({ landing, workspace }: Step, { from }: Unread): Promise<void> {
  const { git } = await workspace.store();
  const files = await changedPaths(git, EMPTY_TREE, from);
  if ((await testPathsAmong(files, landing.approval.tests.paths)).size > 0) return;
  if ((await git.run(["grep", "-q", "-F", "#[cfg(test)]", from, "--", "*.rs"])).exitCode === 0) return;
  throw new Hold("unread", "The repair has new code. It cannot go to the reviewer, because no file matches the repository's test paths.");
}

/** Runs the approved tests on the new code. As many must pass as on the two sides together, since code can end a run early. */
async function approvedTestsProblem({ key, landing, workspace }: Step, runs: CandidateRuns, { from, to }: Unread): Promise<string | null> {
  const { run, failure } = await runs.test("The approved tests fail on the repaired code", to, from);
  if (failure !== undefined) return failure.text;
  const [{ git }, cleared, base] = [await workspace.store(), clearedOf(landing), candidateOf(landing).base.commit];
  const passedAt = async (commit: string | null) => countPassed(key.tenantId, await runs.once(await treeOf(git, commit)));
  const ancestor = await mergeBase(git, cleared, base);
  const ofBase = ancestor === base ? 0 : (await passedAt(base)) - (await passedAt(ancestor));
  const [expected, passed] = [(await passedAt(cleared)) + ofBase, await countPassed(key.tenantId, run)];
  return passed >= expected ? null : `After the repair, only ${passed} tests pass. The approved work and the base have ${expected}.`;
}

/** @throws Hold for a change of tests or their settings that no test run can justify */
export async function checkTestFiles(step: Step, unread: Unread): Promise<void> {
  const { parts, landing, workspace, key } = step;
  const [{ sessionId, approval }, { from, to, paths }] = [landing, unread];
  const diff = await CheckpointDiff.open(parts.storage.layout, { sessionId, checkpoint: from }, { sessionId, checkpoint: to });
  const [changes, conflicts] = [await diff.paths(), await markedPaths(await workspace.store(), from, paths)];
  const roles = await rolesOf(step, unread, conflicts);
  const withRole = (role: Role) => [...roles.keys()].filter((path) => roles.get(path) === role);
  const isRestored = (path: string) => roles.get(path) === "test" || roles.get(path) === "settings";
  holdFor("protected_files", "The repair has changed files that decide which tests run:", withRole("protected"));
  holdFor("tests_changed", "The repair has not kept both sides of conflicts in tests or their settings:", conflicts.filter(isRestored));

  const ofTests = await describeTestChanges(key.tenantId, await diff.contents(changes.filter(({ path }) => roles.get(path) === "test")));
  const sources = await diff.contents(changes.filter(({ path }) => path.endsWith(".rs") && roles.get(path) === "code"));
  const inline = await describeTestChanges(key.tenantId, sources.flatMap(inlineTests));
  const named = (kind: "removedTests" | "skippedTests") => [...ofTests, ...inline].flatMap((file) => file[kind].map((name) => `"${name}"`));
  const deleted = changes.flatMap(({ path, after }) => (after === null && isRestored(path) ? path : []));
  holdFor("tests_changed", "The repair has deleted", named("removedTests"));
  holdFor("tests_changed", "The repair has deleted", deleted);
  holdFor("tests_changed", "The repair has skipped", named("skippedTests"));
  // A check can run other tests than the test command does.
  const canRun = approval.tests.command !== null && landing.failedChecks.length === 0;
  const unproven = [...rewritten(inline), ...(canRun ? [] : [...rewritten(ofTests), ...withRole("settings")])];
  holdFor("tests_changed", "The repair has changed tests or settings whose approved version the gateway cannot run:", unproven);
}

function holdFor(reason: Hold["reason"], summary: string, items: readonly string[]): void {
  if (items.length > 0) throw new Hold(reason, `${summary} ${abbreviatedPaths(items)}.`);
}

async function rolesOf(step: Step, { from, to, paths }: Unread, conflicts: readonly string[]): Promise<Map<string, Role>> {
  const { landing, workspace } = step;
  const [{ git }, { head, tests }] = [await workspace.store(), landing.approval];
  const [isTest, command] = [testPathMatcher(tests.paths ?? []), tests.command ?? ""];
  const scripts = Object.values(scriptsOf(parsedJson(await readText(git, head, "package.json")))).join(" ");
  const roleOf = async (path: string): Promise<Role> => {
    if (isTest(path)) return "test";
    if (isRunnerFile(path, command)) return "settings";
    if (mayAffectRunner(path, command) || isRunnerFile(path, scripts)) return "protected";
    const merge = settingsMerge(path);
    if (merge === undefined) return "code";
    // A file with conflict markers cannot be parsed.
    const trees = conflicts.includes(path) ? [to, head, candidateOf(landing).base.commit] : [to, from];
    // A missing file reads as one without settings.
    const [present = "", ...earlier] = await Promise.all(trees.map(async (each) => (await readText(git, each, path)) || "{}"));
    if (!earlier.map(automaticEntries).includes(automaticEntries(present))) return "protected";
    return earlier.some((text) => merge(present, text, command) !== present) ? "settings" : "code";
  };
  const roles = new Map<string, Role>();
  for (const path of paths) {
    await yieldIfBusy();
    roles.set(path, await roleOf(path));
  }
  return roles;
}

/** Returns the files that do not just add tests. A new one that the runner loads by its name can affect all other tests. */
function rewritten(changes: readonly TestChange[]): string[] {
  const isLoaded = (path: string) => /(conftest|setup|helper)[^/]*$|\.opts$|__mocks__/i.test(path);
  return changes.filter(({ change, path }) => !["created", "extended"].includes(change) || isLoaded(path)).map(({ path }) => path);
}

/** Returns the change of the tests within a source file, if they have changed. */
function inlineTests(file: FileChange): FileChange[] {
  const testsOf = (text: string | null) => (text !== null && INLINE_TESTS.test(text) ? text.slice(text.search(INLINE_TESTS)) : null);
  const [oldText, newText] = [testsOf(file.oldText), testsOf(file.newText)];
  return oldText === newText ? [] : [{ ...file, oldText, newText }];
}

function automaticEntries(text: string): string {
  const manifest = parsedJson(text.trim());
  const entries = [manifest, scriptsOf(manifest)].filter(isRecord).flatMap(Object.entries);
  return JSON.stringify(entries.filter(([name]) => AUTOMATIC_ENTRY.test(name)));
}
