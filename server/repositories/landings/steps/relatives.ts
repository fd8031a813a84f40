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
 */
export async function mergeFromForkPoint(
  step: Step,
  { base, baseTree }: Candidate,
  plain: MergedTree,
  sides: Sides,
): Promise<string | null> {
  const [{ head, files }, store] = [step.landing.work, await step.workspace.store()];
  const { git } = store;
  // A conflict of folders names no file.
  if (!plain.isClean && plain.conflicts.length === 0) return null;
  const conflicts = [...new Set([...plain.conflicts, ...((await hasForks(step)) ? await textConflicts(step, sides) : [])])];
  const id = await latestForkPoint(step, step.landing, base.commit, conflicts);
  const point = id === undefined ? null : await store.read(id);
  if (point?.head == null) return null;
  const own = await treeOf(git, head);
  // A checkpoint has the personal changes that the work lacks, so the merge would remove them from the base.
  if ((await changedPaths(git, own, files)).some(({ path }) => conflicts.includes(path))) return null;
  // Both sides also have in common what the session has taken from the base since the fork.
  const shared = await mergeBase(git, head, base.commit);
  const earlier = shared && (await mergeBase(git, point.head, shared));
  const ancestor = earlier ? await withChanges(store, point.tree, await treeOf(git, earlier), await treeOf(git, shared)) : null;
  // A merge rule may treat the two sides differently.
  const [ours, theirs] = sides[0] === head ? [own, baseTree] : [baseTree, own];
  const merged = ancestor?.isClean ? await withChanges(store, ours, ancestor.tree, theirs) : null;
  if (!merged?.isClean) return null;
  const entries = (await changedPaths(git, plain.tree, merged.tree)).filter(({ path }) => conflicts.includes(path));
  if (plain.isClean && entries.length === 0) return null;
  const tree = await overlay(store, plain.tree, entries);
  // If one side lacks a conflicting file, a rename may have moved its changes to another path.
  const isOnBothSides = plain.stages.filter(({ stage }) => stage !== "1").length === 2 * plain.conflicts.length;
  return isOnBothSides || tree === merged.tree ? tree : null;
}

/**
 * Gives the session's branch the result of `mergeFromForkPoint`.
 *
 * @returns null if files are in the way, and the agent can resolve the conflicts instead
 * @throws Hold if files are in the way of a merge without conflicts, which would repeat the shared work
 */
export async function commitFromForkPoint(step: Step, candidate: Candidate, plain: MergedTree, tree: string): Promise<LandingEvent | null> {
  const { landing } = step;
  const message = `${subjectWith(landing.options.commitMessage, "update")}\n`;
  const committed = await commitWithBase(step, candidate.base, plain.tree, { tree, message }, clearedOf(landing) === landing.work.head);
  const changes = await changedPaths((await step.workspace.store()).git, plain.tree, tree);
  const paths = abbreviatedPaths([...new Set([...plain.conflicts, ...changes.map(({ path }) => path)])]);
  const cause = `${landing.base} already has some of this work.`;
  if (committed === null && plain.isClean)
    throw new Hold("blocked", `${cause} Files of the session are in the way of merging the rest. Update its branch, and check ${paths}.`);
  const text = `${cause} The gateway has merged the rest in ${paths}.`;
  return committed && { type: "fixed", ...committed, candidate, notes: [{ kind: "fixed", text }] };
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
