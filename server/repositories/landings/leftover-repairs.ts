/* Keeps the repairs of a landing that does not land from becoming approved work unnoticed. Use it on the owner of the session. */
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { changedPaths } from "../../sessions/changes/tree-diff.ts";
import { withChanges } from "../../sessions/changes/trees.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import type { Git } from "../../sessions/git/git.ts";
import { isAncestor, resolveRevisions } from "../../sessions/git/store-queries.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { abbreviatedPaths, overlay } from "../git-commands.ts";
import type { LandingParts } from "./landing-parts.ts";
import type { LandingWorkspace } from "./landing-workspace.ts";
import { lastLandingIn, type RepairTurn, readRepairEvents, repairsIn, revivedIn } from "./repair-history.ts";
import { clearedOf, type StoredLanding, settledOf, type Work } from "./stored-landing.ts";

type Range = Readonly<Record<"from" | "to", string | undefined>>;

/** Whether the session of a landing still has a repair that is not cleared. */
export async function hasUnclearedRepair(parts: LandingParts, call: SessionCall, landing: StoredLanding, git: Git): Promise<boolean> {
  return (await repairsAfter(git, await readRepairs(parts, call, landing), clearedOf(landing))).length > 0;
}

/**
 * Returns the session of a held landing to the work that was approved or pushed last.
 *
 * @returns the ID of the discard that restores the repair; undefined if no file has changed
 * @throws GatewayError INVALID_STATE if that would undo a person's edits, or if the repair has left the session
 */
export function undoRepairs(parts: LandingParts, call: SessionCall, landing: StoredLanding): Promise<string | undefined> {
  const settled = settledOf(landing);
  return parts.discards.discardRepair(call, landing.id, async (store, present) => {
    const repairs = await repairsAfter(store.git, await readRepairs(parts, call, landing), settled.head);
    if (repairs.some(({ isDelivered }) => isDelivered) || (repairs.length === 0 && settled.head !== landing.approval.head))
      throw new GatewayError("INVALID_STATE", "The repair has been pushed or delivered already.");
    const last = repairs.at(-1)?.after;
    const isAsLeft = [landing.work.files, settled.files, last?.moment === "after_turn" && last.tree].includes(present.tree);
    if (!isAsLeft || repairs.some(({ isMixed }) => isMixed) || (last !== undefined && (last.branch ?? null) !== present.branch))
      throw new GatewayError("INVALID_STATE", "Somebody has edited the files since the repair began, and undoing it would lose that.");
    return settled.checkpoint;
  });
}

/**
 * Checks that a new landing approves no repair of an earlier one that its caller has not seen.
 *
 * @param confirmed `NewLanding.confirmUnread`
 * @throws GatewayError CONFLICT
 */
export async function expectRepairsRead(
  parts: LandingParts,
  { session, membership: { tenantId } }: SessionCall,
  workspace: LandingWorkspace,
  confirmed: string | undefined,
): Promise<void> {
  const events = await readRepairEvents(parts.storage, session);
  const landingId = lastLandingIn(events);
  if (landingId === undefined) return;
  const [repairs, revived] = [repairsIn(events, landingId), revivedIn(events, landingId)];
  if (repairs.length + revived.length === 0) return;
  const [{ work }, store, landing] = [await workspace.read(), await workspace.store(), await parts.store.read({ tenantId, landingId })];
  // No person has approved any of that work, so its next approval covers all of it.
  if (landing?.approval.isInAdvance) return;
  if (work.files === confirmed || work.files === landing?.approval.files) return;
  const isOwn = landing?.sessionId === session.record.id;
  const ranges = [...(await unreadRanges(store.git, repairs, landing, work, isOwn)), ...rangesOf(revived, work)];
  const from = (await withoutRanges(store, work.files, ranges)) ?? (await parts.diffs.ofBranch(tenantId, session)).from;
  const paths = (await changedPaths(store.git, from, work.files)).map(({ path }) => path);
  if (paths.length === 0) return;
  const cause = `An earlier landing has left a repair that nobody has read, in ${abbreviatedPaths(paths)}.`;
  throw new GatewayError("CONFLICT", safeMessage(`${cause} Land this session by itself, read the repair, and confirm it.`), {
    details: [{ path: "/confirmUnread", message: `must be ${work.files} to approve the changes since ${from}` }],
  });
}

/** @param isOwn false in a fork, whose original may have replaced the repairs by others since */
async function unreadRanges(git: Git, all: RepairTurn[], landing: StoredLanding | null, work: Work, isOwn: boolean): Promise<Range[]> {
  const cleared = landing && clearedOf(landing);
  const isKnown = cleared !== null && (isOwn || (await contains(git, work.head, cleared)));
  const repairs = isKnown ? await repairsAfter(git, all, cleared) : all;
  const rest = isOwn && repairs.length > 0 ? landing?.candidate?.unread : undefined;
  return rest === undefined ? rangesOf(repairs, work) : [rest];
}

function rangesOf(repairs: readonly RepairTurn[], work: Work): Range[] {
  return repairs.map(({ before, after }) => ({ from: before?.tree, to: after?.tree ?? work.files }));
}

async function readRepairs({ storage }: LandingParts, { session }: SessionCall, landing: StoredLanding): Promise<RepairTurn[]> {
  return repairsIn(await readRepairEvents(storage, session), landing.id);
}

/** Returns the repairs whose results a commit cannot have, because it is not newer than their start. */
async function repairsAfter(git: Git, repairs: readonly RepairTurn[], commit: string): Promise<RepairTurn[]> {
  const after: RepairTurn[] = [];
  for (const repair of repairs) {
    const start = repair.before?.head ?? commit;
    if (start === commit || !(await contains(git, commit, start))) after.push(repair);
  }
  return after;
}

/** Reverts changes in a tree. A file whose later edits overlap them gets its earlier version. Returns null if a tree is not stored. */
async function withoutRanges(store: CheckpointStore, files: string, ranges: readonly Range[]): Promise<string | null> {
  let tree = files;
  for (const { from, to } of ranges.toReversed()) {
    if (from === undefined || to === undefined || !(await areStored(store.git, from, to))) return null;
    const merged = await withChanges(store, tree, to, from);
    if (merged === null) return null;
    const earlier = merged.isClean ? [] : await changedPaths(store.git, merged.tree, from);
    const overlapping = earlier.filter(({ path }) => merged.conflicts.includes(path));
    tree = merged.isClean ? merged.tree : await overlay(store, merged.tree, overlapping);
  }
  return tree;
}

/** The store of a fork or an import can lack either commit. */
async function contains(git: Git, commit: string, ancestor: string): Promise<boolean> {
  return (await areStored(git, commit, ancestor)) && isAncestor(git, ancestor, commit);
}

async function areStored(git: Git, ...ids: string[]): Promise<boolean> {
  return !(await resolveRevisions(git, ids)).includes(null);
}
