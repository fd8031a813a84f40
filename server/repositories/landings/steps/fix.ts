/* The phase `fix`: runs the repository's fix command instead of a repair, or to reproduce the new code of one. */
import { Readable } from "node:stream";
import { withoutEscapes } from "../../../core/util/text.ts";
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import { type MergedTree, mergeTree } from "../../../sessions/changes/trees.ts";
import type { CheckpointStore } from "../../../sessions/git/checkpoint-store.ts";
import { treeOf } from "../../../sessions/git/store-queries.ts";
import type { Tip } from "../../branch/branch-tips.ts";
import { abbreviatedPaths, overlay } from "../../git-commands.ts";
import { reportsUnreachable } from "../../test-runs/run-trouble.ts";
import { MAX_OUTPUT_LENGTH, withoutMiddle } from "../../test-runs/verdicts/feedback-prompt.ts";
import type { LandingEvent, Note } from "../landing-events.ts";
import { candidateOf, clearedOf, subjectWith, type Unread } from "../stored-landing.ts";
import { type Conflict, resolveConflicts } from "./fix-input.ts";
import { expectUnprotected } from "./guard.ts";
import { Delay, editedByOthers, expectUnchanged, Hold, type Step } from "./step.ts";

interface FixStep extends Step {
  readonly store: CheckpointStore;
  readonly notes: Note[];
}

type Fixed = Omit<LandingEvent & { type: "fixed" }, "type">;

export async function fix(given: Step): Promise<LandingEvent> {
  await given.call();
  const step: FixStep = { ...given, store: await given.workspace.store(), notes: [] };
  const { unread } = candidateOf(step.landing);
  const result = await (step.landing.postponed === undefined && unread !== undefined ? reproduce(step, unread) : replaceRepair(step));
  return { type: "fixed", ...result, notes: step.notes };
}

async function replaceRepair(step: FixStep): Promise<Fixed> {
  const { landing, store } = step;
  const [{ head }, { base, tree }] = [landing.work, candidateOf(landing)];
  const merged = await mergeTree(store, head, base.commit);
  if (!merged.isClean && merged.conflicts.length === 0) return {};
  const input = await inputFor(step, head, merged.isClean ? { ...merged, tree } : merged, merged.conflicts);
  const output = input && (await run(step, input.tree));
  if (input === null || output === null || (merged.isClean && output === tree)) return {};
  return commit(step, { tree: input.tree, conflicts: merged.conflicts }, output, clearedOf(landing) === head);
}

/** Runs the command on the files without the new code, so that the agent has no influence on it. */
async function reproduce(step: FixStep, { from, to, paths }: Unread): Promise<Fixed> {
  const { landing, store, notes } = step;
  const merged = await mergeTree(store, clearedOf(landing), candidateOf(landing).base.commit);
  const conflicts = merged.conflicts.filter((path) => paths.includes(path));
  const input = await inputFor(step, clearedOf(landing), { ...merged, tree: from }, conflicts);
  const output = input && (await run(step, input.tree));
  if (input === null || output === null) return {};
  const differing = new Set((await changedPaths(store.git, output, to)).map(({ path }) => path));
  const rest = paths.filter((path) => differing.has(path));
  // The command's version of a generated file replaces the agent's resolution.
  if (differing.size > 0 && rest.every((path) => input.generated.some((file) => file.path === path)))
    return commit(step, { tree: to, conflicts: [] }, output, true);
  const reproduced = paths.filter((path) => !differing.has(path));
  if (reproduced.length === 0) return {};
  notes.push({ kind: "fixed", text: `The fix command writes the same as the repair in ${abbreviatedPaths(reproduced)}.` });
  const entries = (await changedPaths(store.git, from, to)).filter(({ path }) => reproduced.includes(path));
  const unread = { from: await overlay(store, from, entries), to, paths: rest };
  await step.session.workspace.storeFolder();
  return { unread };
}

/** Returns the files of a merge without some conflicts; null if one of these needs the agent. @param head the side of the work */
async function inputFor(
  step: FixStep,
  head: string,
  merged: MergedTree,
  conflicts: readonly string[],
): Promise<{ tree: string; generated: readonly Conflict[] } | null> {
  const { landing, store } = step;
  const resolutions = await resolveConflicts(store, merged, conflicts, candidateOf(landing).baseTree);
  if (resolutions === null || !(await writesAgain(step, head, resolutions.generated))) return null;
  return { tree: await overlay(store, merged.tree, resolutions.entries), generated: resolutions.generated };
}

/** Whether the command writes the work's versions of some files, if it begins with those of the common ancestor. */
async function writesAgain(step: FixStep, head: string, files: readonly Conflict[]): Promise<boolean> {
  if (files.length === 0) return true;
  const { store, notes } = step;
  const own = await treeOf(store.git, head);
  const reverted = files.map(({ bytes, ancestor }) => ({ bytes, after: ancestor }));
  const output = await run(step, await overlay(store, own, reverted));
  if (output === null) return false;
  const lost = (await changedPaths(store.git, own, output)).flatMap(({ path }) => (files.some((file) => file.path === path) ? path : []));
  if (lost.length > 0)
    notes.push({ kind: "failed", text: `The fix command does not reproduce the work's change of ${abbreviatedPaths(lost)}.` });
  return lost.length === 0;
}

/** Returns the tree after the command; null if that has failed. */
async function run({ parts, key, landing, session, store, notes, signal }: FixStep, tree: string): Promise<string | null> {
  // Another worker may run it.
  await session.workspace.storeFolder();
  const { written, cause, message = "", output } = await parts.runFix({ ...key, sessionId: landing.sessionId, tree }, signal);
  if (cause === "disk_full") throw new Delay("disk_full", "The gateway's disk is full, so the fix command cannot run.");
  if (written === undefined) {
    if (reportsUnreachable(output)) throw new Delay("setup_failed", "The fix command cannot reach a server, such as a package registry.");
    const text = `The fix command failed. ${message}`.trimEnd();
    notes.push({ kind: "failed", text, output: withoutMiddle(withoutEscapes(output), MAX_OUTPUT_LENGTH) });
    return null;
  }
  if (written.tree !== tree) await store.receive(Readable.from([Buffer.from(written.pack, "base64")]), [], signal);
  return written.tree;
}

/** Gives the session's branch the base and the output. @param isCleared whether nothing in the command's input was unread */
async function commit(step: FixStep, before: Pick<MergedTree, "tree" | "conflicts">, tree: string, isCleared: boolean): Promise<Fixed> {
  const { landing, store, notes } = step;
  const message = `${subjectWith(landing.options.commitMessage, "fix")}\n\nWritten by the repository's fix command, after the approval.\n`;
  const committed = await commitWithBase(step, candidateOf(landing).base, before.tree, { tree, message }, isCleared);
  if (committed === null) return {};
  const written = (await changedPaths(store.git, before.tree, tree)).map(({ path }) => path);
  const paths = abbreviatedPaths([...new Set([...before.conflicts, ...written])]);
  notes.push({ kind: "fixed", text: `The gateway has run the fix command, and updated ${paths}.` });
  return committed;
}

/**
 * Commits a tree to the session's branch as a merge of the base. Returns null if that is not possible.
 *
 * @param before the tree that the gateway has changed. The work does not stay cleared if protected files differ from it.
 */
export async function commitWithBase(
  step: Step,
  base: Tip,
  before: string,
  { tree, message }: { readonly tree: string; readonly message: string },
  isCleared: boolean,
): Promise<Fixed | null> {
  const { parts, key, landing, workspace } = step;
  if (!(await parts.store.isAt(key))) return null;
  const { git } = await workspace.store();
  let { work } = await workspace.read();
  // An earlier attempt may have committed it.
  if (work.head === landing.work.head || (await treeOf(git, work.head)) !== tree) {
    expectUnchanged(landing, work);
    const call = await step.call();
    const { outcome, head } = await workspace.update(call, { method: "merge" }, base, { tree, message });
    // Files that are not part of the work are in the way.
    if (outcome === "conflicts") await workspace.update(call, { action: "abort" });
    if (outcome !== "updated") return null;
    work = await workspace.seal(head ?? work.head);
    if ((await treeOf(git, work.head)) !== tree) throw editedByOthers();
  }
  const isAllowed = await expectUnprotected(step, { tree: before, isClean: true, conflicts: [], stages: [] }, tree).then(
    () => true,
    (error: unknown) => (error instanceof Hold ? false : Promise.reject(error)),
  );
  return { work, isCleared: isCleared && isAllowed };
}
