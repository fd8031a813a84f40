/* The mechanical checks that unread code has to pass before a reviewer reads it. */
import type { TestChange } from "../../../../generated/gateway/types.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { type MergedTree, mergeTree } from "../../../sessions/changes/trees.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { CheckpointDiff, readText } from "../../test-runs/checkpoint-diff.ts";
import { isRunnerFile, mayAffectRunner, scriptsOf, settingsMerge } from "../../test-runs/runner-settings.ts";
import { withTestRuns } from "../../test-runs/test-worker.ts";
import type { FileChange } from "../../test-runs/verdicts/file-change.ts";
import { testPathMatcher } from "../../test-runs/verdicts/test-paths.ts";
import { describeTestChanges } from "../../test-runs/verdicts/verdict-tasks.ts";
import type { LandingEvent } from "../landing-machine.ts";
import { type Candidate, candidateOf, clearedOf } from "../stored-landing.ts";
import { Hold, type Step } from "./step.ts";

/** Start of the tests within a source file of Rust. */
const INLINE_TESTS = /#\[cfg\(test\)\]\s*mod \w+ \{|#\[(\w+::)?test\b/;
/** Entries of `package.json` that run programs during an installation or a commit. */
const AUTOMATIC_ENTRY = /^((pre|post)?(install|prepare)|prepublish|husky|lint-staged|simple-git-hooks)$/;

/** The meaning of a file for the guard. The run of the approved tests restores only `test` and `settings`. */
type Role = "test" | "settings" | "protected" | "code";

/** Returns the hold of a landing whose unread code must not go to a reviewer; null if it may. Can run tests. @throws Hold instead */
export async function checkBeforeReview(step: Step): Promise<LandingEvent | null> {
  const { parts, key, landing, workspace, signal } = step;
  const [{ id, sessionId, work, approval }, candidate] = [landing, candidateOf(landing)];
  const cleared = await mergeTree(await workspace.store(), clearedOf(landing), candidate.base.commit);
  if (!(await guardRepairs(step, cleared, candidate)) || approval.tests.command === null) return null;
  const request = {
    tenantId: key.tenantId,
    sessionId,
    checkpoint: work.checkpoint,
    settings: approval.tests,
    group: `${id}.${key.step}`,
    signal,
  };
  const { status } = await withTestRuns(parts, request, (run) => run(candidate.tree, cleared.tree));
  const message = "The repair has changed tests or their settings, and the approved tests fail.";
  return status === "passed" ? null : { type: "held", reason: "tests_changed", message };
}

/**
 * Returns whether tests or their settings differ, so that the approved tests have to run too.
 *
 * @throws Hold for a change that no test run can justify
 */
export async function guardRepairs(step: Step, approved: MergedTree, candidate: Candidate): Promise<boolean> {
  const { parts, landing, key } = step;
  const [{ sessionId, approval }, { tree }] = [landing, candidate];
  const diff = await CheckpointDiff.open(parts.storage.layout, { sessionId, checkpoint: approved.tree }, { sessionId, checkpoint: tree });
  const changes = await diff.paths();
  const roles = await rolesOf(step, approved, candidate, new Set([...changes.map(({ path }) => path), ...approved.conflicts]));
  const withRole = (role: Role) => [...roles.keys()].filter((path) => roles.get(path) === role);
  const isRestored = (path: string) => roles.get(path) === "test" || roles.get(path) === "settings";
  holdFor("protected_files", "The repair has changed files that decide which tests run:", withRole("protected"));
  holdFor("tests_changed", "The agent has resolved conflicts in tests or their settings:", approved.conflicts.filter(isRestored));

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
  return [...roles.keys()].some(isRestored);
}

function holdFor(reason: Hold["reason"], summary: string, items: readonly string[]): void {
  if (items.length > 0) throw new Hold(reason, `${summary} ${abbreviatedPaths(items)}.`);
}

async function rolesOf(step: Step, approved: MergedTree, { base, tree }: Candidate, paths: Set<string>): Promise<Map<string, Role>> {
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
    const trees = approved.conflicts.includes(path) ? [tree, head, base.commit] : [tree, approved.tree];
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
