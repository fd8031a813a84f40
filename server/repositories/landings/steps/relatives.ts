/*
 * Resolves the conflicts of a session with its own work, which a relative has landed: its fork, its original, or another fork of that. The
 * fork point never becomes a real ancestor, because nobody has approved its files.
 */
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import { type MergedTree, mergeTree, withChanges } from "../../../sessions/changes/trees.ts";
import { mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { orElse } from "../../failures.ts";
import { abbreviatedPaths, overlay } from "../../git-commands.ts";
import { forkPoint, type LoggedState } from "../fork-point.ts";
import type { LandingEvent } from "../landing-events.ts";
import { type Candidate, clearedOf, type StoredLanding, subjectWith } from "../stored-landing.ts";
import { commitWithBase } from "./fix.ts";
import { Hold, type Step } from "./step.ts";

// @reads sessions: only a fork has copied events, so two sessions without any are not related.
const OTHERS = `SELECT document FROM landings WHERE number > (SELECT max(number) - 1000 FROM landings)
  AND session_id <> ? AND EXISTS (SELECT 1 FROM sessions WHERE sessions.id IN (session_id, ?) AND copied_seq > 0)
  AND (id IN (SELECT value FROM json_each(?)) OR (phase = 'landed' AND document ->> 'commit' IN (SELECT value FROM json_each(?))))
  ORDER BY number DESC LIMIT 50`;

// @reads sessions: only a fork has copied events.
const OF_FORK = `SELECT number FROM landings WHERE number > (SELECT max(number) - 1000 FROM landings) AND EXISTS (
  SELECT 1 FROM sessions WHERE sessions.id = session_id AND copied_seq > 0 AND document ->> 'repositoryId' = ?) LIMIT 1`;

/** The commits of a merge. */
type Sides = readonly [ours: string, theirs: string];

/** Whether a recent or open landing of the repository belongs to a fork. Otherwise no two of its landings are related. */
export async function hasForks({ parts, key: { tenantId }, landing }: Step): Promise<boolean> {
  return (await parts.storage.query({ kind: "registry", tenantId }, OF_FORK, [landing.repositoryId])).length > 0;
}

/**
 * Returns a merge whose conflicting files are merged again from the fork point, also those whose conflict a merge rule has hidden.
 * Returns null if the plain merge stays, with any conflicts for the agent.
 *
 * @throws Hold if the plain merge could repeat the shared work
 */
export async function mergeFromForkPoint(step: Step, candidate: Candidate, plain: MergedTree, sides: Sides): Promise<string | null> {
  const store = await step.workspace.store();
  const hidden = ((await hasForks(step)) ? await textConflicts(step, sides) : []).filter((path) => !plain.conflicts.includes(path));
  const conflicts = [...plain.conflicts, ...hidden];
  const id = await latestForkPoint(step, step.landing, candidate.base.commit, conflicts);
  const point = id === undefined ? null : await store.read(id);
  if (point?.head == null) return null;
  const merged = await mergeSince(step, { head: point.head, tree: point.tree }, candidate, sides, conflicts);
  const changes = merged === null ? [] : await changedPaths(store.git, plain.tree, merged.tree);
  const entries = changes.filter(({ path }) => conflicts.includes(path));
  // A conflict of folders names no file.
  if (merged?.isClean && (plain.isClean ? entries : plain.conflicts).length > 0) {
    const tree = await overlay(store, plain.tree, entries);
    // If one side lacks a conflicting file, a rename may have moved its changes to another path.
    const isOnBothSides = plain.stages.filter(({ stage }) => stage !== "1").length === 2 * plain.conflicts.length;
    if (isOnBothSides || tree === merged.tree) return tree;
  }
  // The agent would not find these files among the conflicts.
  const repeated = hidden.filter((each) => merged === null || entries.some(({ path }) => path === each));
  if (repeated.length > 0) throw sharedWorkHold(step, "The gateway cannot merge the rest without repeating it.", repeated);
  return null;
}

/** Merges what the work and the base have changed since a fork point. Returns null if that is not possible. */
async function mergeSince(
  { landing, workspace }: Step,
  point: { readonly head: string; readonly tree: string },
  { base, baseTree }: Candidate,
  sides: Sides,
  conflicts: readonly string[],
): Promise<MergedTree | null> {
  const [{ head, files }, store] = [landing.work, await workspace.store()];
  const { git } = store;
  const own = await treeOf(git, head);
  // A checkpoint has the personal changes that the work lacks, so the merge would remove them from the base.
  if ((await changedPaths(git, own, files)).some(({ path }) => conflicts.includes(path))) return null;
  // Both sides also have in common what the session has taken from the base since the fork.
  const shared = await mergeBase(git, head, base.commit);
  const earlier = shared && (await mergeBase(git, point.head, shared));
  const ancestor = earlier ? await withChanges(store, point.tree, await treeOf(git, earlier), await treeOf(git, shared)) : null;
  // A merge rule may treat the two sides differently.
  const [ours, theirs] = sides[0] === head ? [own, baseTree] : [baseTree, own];
  return ancestor?.isClean ? withChanges(store, ours, ancestor.tree, theirs) : null;
}

/**
 * Gives the session's branch the result of `mergeFromForkPoint`.
 *
 * @returns null if files are in the way, and the agent can resolve the conflicts instead
 * @throws Hold if files are in the way, and the plain merge would repeat the shared work
 */
export async function commitFromForkPoint(step: Step, candidate: Candidate, plain: MergedTree, tree: string): Promise<LandingEvent | null> {
  const { landing } = step;
  const message = `${subjectWith(landing.options.commitMessage, "update")}\n`;
  const committed = await commitWithBase(step, candidate.base, plain.tree, { tree, message }, clearedOf(landing) === landing.work.head);
  const changes = await changedPaths((await step.workspace.store()).git, plain.tree, tree);
  const hidden = changes.flatMap(({ path }) => (plain.conflicts.includes(path) ? [] : path));
  if (committed === null && hidden.length > 0)
    throw sharedWorkHold(step, "Files of the session are in the way of merging the rest.", hidden);
  const paths = abbreviatedPaths([...plain.conflicts, ...hidden]);
  const text = `${landing.base} already has some of this work. The gateway has merged the rest in ${paths}.`;
  return committed && { type: "fixed", ...committed, candidate, notes: [{ kind: "fixed", text }] };
}

function sharedWorkHold({ landing }: Step, obstacle: string, paths: readonly string[]): Hold {
  const remedy = `Update the session's branch, and look for repeated lines in ${abbreviatedPaths(paths)}.`;
  return new Hold("blocked", `${landing.base} already has some of this work. ${obstacle} ${remedy}`);
}

/**
 * Whether a merge rule hides a conflict between a landing and a batch, which may have some of its work from a relative.
 *
 * @param batch the commit of the base, the IDs of the landings on top of it, and the commit of their merge
 */
export async function mayRepeatWork(
  step: Step,
  landing: StoredLanding,
  batch: { readonly base: string; readonly landingIds: readonly string[]; readonly tip: string },
): Promise<boolean> {
  const conflicts = await textConflicts(step, [batch.tip, landing.work.head]);
  return (await latestForkPoint(step, landing, batch.base, conflicts, batch.landingIds)) !== undefined;
}

/** Returns the files that conflict without merge rules such as `merge=union`. */
async function textConflicts({ workspace }: Step, sides: Sides): Promise<readonly string[]> {
  const { git, path, mergeRules } = await workspace.store();
  const rules = await mergeRules();
  // The last line of `info/attributes` overrides all others.
  const attributes = { ...rules.attributes, local: `${rules.attributes.local}\n* merge\n` };
  return (await mergeTree({ git, path, mergeRules: async () => ({ ...rules, attributes }) }, ...sides)).conflicts;
}

/**
 * Returns the newest checkpoint that a landing's session shares with one whose landing has changed some paths, and is not in the work yet.
 *
 * @param batched IDs of landings that count although they have not landed
 */
async function latestForkPoint(
  { parts, key, workspace, signal }: Step,
  landing: StoredLanding,
  base: string,
  paths: readonly string[],
  batched: readonly string[] = [],
): Promise<string | undefined> {
  if (paths.length === 0) return undefined;
  const [{ tenantId }, { sessionId, work }, { git }] = [key, landing, await workspace.store()];
  const input = [base, `^${work.head}`, "--", ...paths.map((path) => `:(literal)${path}`), ""].join("\n");
  const commits = JSON.stringify((await git.text(["rev-list", "--full-history", "--stdin"], { input })).split("\n"));
  const params = [sessionId, sessionId, JSON.stringify(batched), commits];
  const rows = await parts.storage.query<{ document: string }>({ kind: "registry", tenantId }, OTHERS, params);
  const statesOf = (id: string) => parts.readStates({ tenantId, sessionId: id }, signal).catch(orElse([], "SESSION_NOT_FOUND"));
  const own = rows.length === 0 ? [] : await statesOf(sessionId);
  let latest: LoggedState | undefined;
  for (const { document } of rows) {
    const other = JSON.parse(document) as StoredLanding;
    const point = forkPoint(own, await statesOf(other.sessionId), (other.approval.isInAdvance ? other.work : other.approval).checkpoint);
    if (point !== undefined && point.seq > (latest?.seq ?? 0)) latest = point;
  }
  return latest?.checkpoint ?? undefined;
}
