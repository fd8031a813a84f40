/* The mechanical checks that unread code has to pass before a reviewer reads it. */
import type { Landing, TestChange } from "../../../../generated/gateway/types.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import { EMPTY_TREE } from "../../../sessions/git/checkpoint.ts";
import { mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { markedPaths } from "../../branch/unfinished.ts";
import { abbreviatedPaths, overlay } from "../../git-commands.ts";
import { CheckpointDiff, readText } from "../../test-runs/checkpoint-diff.ts";
import { isRunnerFile, mayAffectRunner, scriptsOf, settingsMerge } from "../../test-runs/runner-settings.ts";
import { withTestRuns } from "../../test-runs/test-worker.ts";
import type { FileChange } from "../../test-runs/verdicts/file-change.ts";
import { testPathMatcher, testPathsAmong } from "../../test-runs/verdicts/test-paths.ts";
import { countPassed, describeTestChanges, failedNames, findRemovedCases } from "../../test-runs/verdicts/verdict-tasks.ts";
import type { LandingEvent } from "../landing-events.ts";
import {
  authorOfNewCode,
  candidateOf,
  changeableTests,
  clearedOf,
  isAllUnread,
  type StoredLanding,
  type Unread,
} from "../stored-landing.ts";
import { CandidateRuns } from "./candidate-runs.ts";
import { Hold, type Step } from "./step.ts";

/** Start of the tests within a source file of Rust. */
const INLINE_TESTS = /#\[cfg\(test\)\]\s*mod \w+ \{|#\[(\w+::)?(rs)?test(_case)?\b/;
/** Entries of `package.json` that run programs during an installation or a commit. */
const AUTOMATIC_ENTRY = /^((pre|post)?(install|prepare)|prepublish|husky|lint-staged|simple-git-hooks)$/;
/** Test files that the runner loads by their names. A new one can affect all other tests. */
const LOADED_BY_NAME = /(conftest|setup|helper)[^/]*$|\.opts$|__mocks__/i;

/** The meaning of a file for these checks. The run of the approved tests restores only `test` and `settings`. */
type Role = "test" | "settings" | "protected" | "allowed" | "code";

/** Returns `held` if the unread code must not go to a reviewer, and otherwise `unchanged`. Can run tests. @throws Hold instead */
export async function checkBeforeReview(step: Step): Promise<LandingEvent> {
  const { parts, key, landing, signal } = step;
  const [{ id, sessionId, work, approval }, { unread }] = [landing, candidateOf(landing)];
  if (unread === undefined) return { type: "unchanged" };
  await expectKnownTests(step, unread);
  const hasOtherTests = await checkTestFiles(step, unread);
  if (approval.tests.command === null) return { type: "unchanged" };
  const [{ tenantId }, group] = [key, `${id}.${key.step}`];
  const request = { tenantId, sessionId, checkpoint: work.checkpoint, settings: approval.tests, group, signal };
  return withTestRuns(parts, request, async (run) => {
    const runs = new CandidateRuns(step, run);
    const message = await approvedTestsProblem(step, runs, unread, hasOtherTests);
    if (message !== null) return { type: "held", reason: "tests_changed", message, notes: runs.notes };
    return { type: "unchanged", newTests: isAllUnread(landing) ? await runNewTests(step, runs, unread) : undefined };
  });
}

/** The other checks would pass for any change of tests that they do not recognize. */
async function expectKnownTests({ landing, workspace }: Step, { from }: Unread): Promise<void> {
  const { git } = await workspace.store();
  const files = await changedPaths(git, EMPTY_TREE, from);
  if ((await testPathsAmong(files, landing.approval.tests.paths)).size > 0) return;
  if ((await git.run(["grep", "-q", "-F", "#[cfg(test)]", from, "--", "*.rs"])).exitCode === 0) return;
  const cause = "The gateway cannot check that it keeps the tests, because no file matches the repository's test paths.";
  throw new Hold("unread", `${authorOfNewCode(landing)} has new code. ${cause}`);
}

/** Runs the approved tests on the new code. As many must pass as on the two sides together, since code can end a run early. */
async function approvedTestsProblem(
  { key, landing, workspace }: Step,
  runs: CandidateRuns,
  { from, to }: Unread,
  hasOtherTests: boolean,
): Promise<string | null> {
  const [store, cleared, { base }] = [await workspace.store(), clearedOf(landing), candidateOf(landing)];
  const [{ git }, isAllowed, isTest] = [store, allowedPaths(landing), testPathMatcher(landing.approval.tests.paths ?? [])];
  const changes = await changedPaths(git, from, to);
  const allowed = changes.filter(({ path }) => isAllowed(path));
  // A test that may change can import a new file beside it.
  const added = changes.filter(({ path, before }) => before === null && isTest(path) && !LOADED_BY_NAME.test(path));
  // The run of the merge is remembered.
  const tests = !hasOtherTests ? to : allowed.length === 0 ? from : await overlay(store, from, [...allowed, ...added]);
  const summary = landing.approval.isInAdvance ? "The existing tests fail on the new code" : "The approved tests fail on the repaired code";
  const { run, failure } = await runs.test(summary, to, tests);
  if (failure !== undefined) return failure.text;
  const passedAt = async (commit: string | null) => countPassed(key.tenantId, await runs.once(await treeOf(git, commit)));
  const ancestor = await mergeBase(git, cleared, base.commit);
  const passed = await countPassed(key.tenantId, run);
  let expected = await passedAt(ancestor === cleared ? base.commit : cleared);
  if (ancestor !== cleared && ancestor !== base.commit) expected += (await passedAt(base.commit)) - (await passedAt(ancestor));
  const removed = allowed.flatMap(({ path, bytes, before }) => (before !== null && isTest(path) ? { bytes, after: null } : []));
  if (passed < expected && removed.length > 0)
    expected = Math.max(await countPassed(key.tenantId, await runs.once(await overlay(store, from, removed))), 1);
  return passed >= expected ? null : `With the new code, only ${passed} tests pass. Without it, ${expected} do.`;
}

/** Runs the tests of the work on the code of the base. Returns undefined if it has none, or if that run gives no result. */
async function runNewTests({ key, landing, workspace }: Step, runs: CandidateRuns, { from, to }: Unread): Promise<Landing["newTests"]> {
  const written = (await changedPaths((await workspace.store()).git, from, to)).filter(({ after }) => after !== null);
  if ((await testPathsAmong(written, landing.approval.tests.paths)).size === 0) return undefined;
  const { run } = await runs.attempt(from, to);
  if (run.status !== "passed" && run.status !== "failed") return undefined;
  const { length: failures } = run.status === "failed" ? await failedNames(key.tenantId, run) : [];
  return { failWithoutChange: run.status === "failed", ...(failures > 0 && { failures }) };
}

/** Returns whether the new code changes tests or their settings. @throws Hold for a change that no test run can justify */
export async function checkTestFiles(step: Step, unread: Unread): Promise<boolean> {
  const { parts, landing, workspace, key } = step;
  const [{ sessionId, approval }, { from, to, paths }] = [landing, unread];
  const diff = await CheckpointDiff.open(parts.storage.layout, { sessionId, checkpoint: from }, { sessionId, checkpoint: to });
  const [changes, conflicts] = [await diff.paths(), await markedPaths(await workspace.store(), from, paths)];
  const roles = await rolesOf(step, unread, conflicts);
  const withRole = (role: Role) => [...roles.keys()].filter((path) => roles.get(path) === role);
  const isRestored = (path: string) => roles.get(path) === "test" || roles.get(path) === "settings";
  const holdFor = (reason: Hold["reason"], summary: string, items: readonly string[]) => {
    if (items.length > 0) throw new Hold(reason, `${authorOfNewCode(landing)} has ${summary} ${abbreviatedPaths(items)}.`);
  };
  holdFor("protected_files", "changed files that decide which tests run:", withRole("protected"));
  holdFor("tests_changed", "not kept both sides of conflicts in tests or their settings:", conflicts.filter(isRestored));

  const tests = await diff.contents(changes.filter(({ path }) => roles.get(path) === "test"));
  const ofTests = await describeTestChanges(key.tenantId, tests);
  const sources = await diff.contents(changes.filter(({ path }) => path.endsWith(".rs") && roles.get(path) === "code"));
  const inline = await describeTestChanges(key.tenantId, sources.flatMap(inlineTests));
  const named = (kind: "removedTests" | "skippedTests") => [...ofTests, ...inline].flatMap((file) => file[kind].map((name) => `"${name}"`));
  const deleted = changes.flatMap(({ path, after }) => (after === null && isRestored(path) ? path : []));
  holdFor("tests_changed", "deleted", named("removedTests"));
  holdFor("tests_changed", "deleted", deleted);
  holdFor("tests_changed", "skipped", named("skippedTests"));
  holdFor("tests_changed", "changed existing tests inside", rewritten(inline));
  // The run of the approved tests shows that they still pass, but not that they are still there for later changes.
  const removed = await findRemovedCases(key.tenantId, tests);
  holdFor("tests_changed", "deleted or skipped the test cases or assertions that were at", removed ?? []);
  const edited = new Set(changes.flatMap(({ path, before, after }) => (before !== null && before.id !== after?.id ? path : [])));
  const uncompared = tests.flatMap(({ path, oldText, newText }) =>
    edited.has(path) && (removed === null || oldText === newText) ? path : [],
  );
  holdFor("tests_changed", "changed tests that are too large to compare, or are not text:", uncompared);
  // A check can run other tests than the test command does.
  const canRun = approval.tests.command !== null && landing.failedChecks.length === 0;
  const unproven = canRun ? [] : [...rewritten(ofTests), ...withRole("settings")];
  holdFor("tests_changed", "changed tests or settings whose approved version the gateway cannot run:", unproven);
  return paths.some(isRestored);
}

/** Returns a function that checks whether `changesTests` names a file. */
function allowedPaths(landing: StoredLanding): (path: string) => boolean {
  const patterns = changeableTests(landing);
  return patterns.length > 0 ? testPathMatcher(patterns) : () => false;
}

async function rolesOf(step: Step, { from, to, paths }: Unread, conflicts: readonly string[]): Promise<Map<string, Role>> {
  const { landing, workspace } = step;
  const [{ git }, { head, tests }] = [await workspace.store(), landing.approval];
  const [isTest, command] = [testPathMatcher(tests.paths ?? []), tests.command ?? ""];
  const scripts = Object.values(scriptsOf(parsedJson(await readText(git, head, "package.json")))).join(" ");
  const isAllowed = allowedPaths(landing);
  const roleOf = async (path: string): Promise<Role> => {
    const merge = settingsMerge(path);
    // The hooks in a manifest stay protected.
    if (isAllowed(path) && merge === undefined) return "allowed";
    if (isTest(path)) return "test";
    if (isRunnerFile(path, command)) return "settings";
    if (mayAffectRunner(path, command) || isRunnerFile(path, scripts)) return "protected";
    if (merge === undefined) return "code";
    // A file with conflict markers cannot be parsed.
    const trees = conflicts.includes(path) ? [to, head, candidateOf(landing).base.commit] : [to, from];
    // A missing file reads as one without settings.
    const [present = "", ...earlier] = await Promise.all(trees.map(async (each) => (await readText(git, each, path)) || "{}"));
    if (!earlier.map(automaticEntries).includes(automaticEntries(present))) return "protected";
    if (isAllowed(path)) return "allowed";
    return earlier.some((text) => merge(present, text, command) !== present) ? "settings" : "code";
  };
  const roles = new Map<string, Role>();
  for (const path of paths) {
    await yieldIfBusy();
    roles.set(path, await roleOf(path));
  }
  return roles;
}

/** Returns the files that do not just add tests. */
function rewritten(changes: readonly TestChange[]): string[] {
  return changes
    .filter(({ change, path }) => !["created", "extended"].includes(change) || LOADED_BY_NAME.test(path))
    .map(({ path }) => path);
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
