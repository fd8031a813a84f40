/*
 * Resolves the conflicts of a session with its own work, which a relative has landed: its fork, its original, or another fork of that. The
 * fork point never becomes a real ancestor, because nobody has approved its files.
 */
import { changedPaths } from "../../../sessions/changes/tree-diff.ts";
import { type MergedTree, withChanges } from "../../../sessions/changes/trees.ts";
import { mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { orElse } from "../../failures.ts";
import { abbreviatedPaths, overlay } from "../../git-commands.ts";
import { forkPoint, type LoggedState } from "../fork-point.ts";
import type { LandingEvent } from "../landing-events.ts";
import { type Candidate, clearedOf, type StoredLanding, subjectWith } from "../stored-landing.ts";
import { commitWithBase } from "./fix.ts";
import type { Step } from "./step.ts";

// @reads sessions: only a fork has copied events, so two sessions without any are not related.
const LANDED = `SELECT document FROM landings WHERE number > (SELECT max(number) - 1000 FROM landings) AND phase = 'landed'
  AND session_id <> ? AND EXISTS (SELECT 1 FROM sessions WHERE sessions.id IN (session_id, ?) AND copied_seq > 0)
  AND document ->> 'commit' IN (SELECT value FROM json_each(?)) ORDER BY number DESC LIMIT 50`;

/** Returns a merge whose conflicting files are merged again from the fork point; null if the agent has to resolve them. */
export async function mergeFromForkPoint(step: Step, { base, baseTree }: Candidate, plain: MergedTree): Promise<string | null> {
  const [{ conflicts, stages }, { head, files }, store] = [plain, step.landing.work, await step.workspace.store()];
  const { git } = store;
  const id = conflicts.length === 0 ? undefined : await latestForkPoint(step, base.commit, conflicts);
  const point = id === undefined ? null : await store.read(id);
  if (point?.head == null) return null;
  const own = await treeOf(git, head);
  // A checkpoint has the personal changes that the work lacks, so the merge would remove them from the base.
  if ((await changedPaths(git, own, files)).some(({ path }) => conflicts.includes(path))) return null;
  // Both sides also have in common what the session has taken from the base since the fork.
  const shared = await mergeBase(git, head, base.commit);
  const earlier = shared && (await mergeBase(git, point.head, shared));
  const ancestor = earlier ? await withChanges(store, point.tree, await treeOf(git, earlier), await treeOf(git, shared)) : null;
  const merged = ancestor?.isClean ? await withChanges(store, baseTree, ancestor.tree, own) : null;
  if (!merged?.isClean) return null;
  const entries = (await changedPaths(git, plain.tree, merged.tree)).filter(({ path }) => conflicts.includes(path));
  const tree = await overlay(store, plain.tree, entries);
  // If one side lacks a conflicting file, a rename may have moved its changes to another path.
  const isOnBothSides = stages.filter(({ stage }) => stage !== "1").length === 2 * conflicts.length;
  return isOnBothSides || tree === merged.tree ? tree : null;
}

/** Gives the session's branch the result of `mergeFromForkPoint`. Returns null if files are in the way. */
export async function commitFromForkPoint(step: Step, candidate: Candidate, plain: MergedTree, tree: string): Promise<LandingEvent | null> {
  const { landing } = step;
  const message = `${subjectWith(landing.options.commitMessage, "update")}\n`;
  const committed = await commitWithBase(step, candidate.base, plain.tree, { tree, message }, clearedOf(landing) === landing.work.head);
  const text = `${landing.base} already has some of this work. The gateway has merged the rest in ${abbreviatedPaths(plain.conflicts)}.`;
  return committed && { type: "fixed", ...committed, candidate, notes: [{ kind: "fixed", text }] };
}

/** Returns the newest checkpoint that the session shares with one whose landing has changed some paths, and is not in the work yet. */
async function latestForkPoint(step: Step, base: string, paths: readonly string[]): Promise<string | undefined> {
  const { parts, key, landing, workspace, signal } = step;
  const [{ tenantId }, { sessionId, work }, { git }] = [key, landing, await workspace.store()];
  const input = [base, `^${work.head}`, "--", ...paths.map((path) => `:(literal)${path}`), ""].join("\n");
  const commits = JSON.stringify((await git.text(["rev-list", "--full-history", "--stdin"], { input })).split("\n"));
  const rows = await parts.storage.query<{ document: string }>({ kind: "registry", tenantId }, LANDED, [sessionId, sessionId, commits]);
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
