/* Writes the base. Each attempt first asks whether an earlier one has succeeded, so that nothing is merged twice. */
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { isAncestor, LANDING_REFS } from "../../../sessions/git/store-queries.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import { authorOf } from "../../deliveries/commits-operations.ts";
import type { SessionConventions } from "../../deliveries/git-conventions.ts";
import { orElse } from "../../failures.ts";
import { authorVariables } from "../../folders/user-git.ts";
import { readCommit } from "../../git-commands.ts";
import type { LandingEvent } from "../landing-events.ts";
import { requireMerger, type StepRequest } from "../landing-parts.ts";
import { mayShareRun, passedText } from "../landing-queue.ts";
import { candidateOf, type Entry, type Member } from "../stored-landing.ts";
import { expectUnchanged, Hold, type Step } from "./step.ts";

type Merged = LandingEvent & { type: "merged" };

export const BASE_MOVED = { type: "base_moved" } as const;
const REGROUPED = { type: "regrouped" } as const;

/** Merges into a folder, or pushes to a git server. */
export async function mergeDirectly(step: Step): Promise<LandingEvent> {
  const { landing } = step;
  if (landing.entry !== undefined) return followLeader(step, landing.entry);
  const earlier = await directResult(step);
  if (earlier !== null) return earlier;
  if (landing.stop !== undefined) return { type: "abandoned", message: landing.stop.message };
  const commits = await createCommits(step, await step.call());
  if (commits === null) return REGROUPED;
  const { own, tip } = commits;
  try {
    const written = await (landing.way === "folder" ? writeFolder(step, tip) : pushBase(step, tip));
    return own === tip ? written : { ...written, commit: own };
  } catch (error) {
    const result = (await directResult(step)) ?? ((await areMembersReady(step)) ? null : REGROUPED);
    if (result === null) throw error;
    return result;
  }
}

/** Does the checks and hooks of a member's merge, and records that its leader may send it. */
export async function enlist(step: Step, { leader, candidate, note }: NonNullable<StepRequest["enlisting"]>): Promise<null> {
  if (!mayShareRun(step.landing)) return null;
  const entry = { leader, ...(await describeMerge(step, await step.call())) };
  await expectMerger(step);
  await step.parts.store.apply(step.key, { type: "enlisted", candidate, entry, notes: [{ kind: "passed", text: note }] });
  return null;
}

/** Only the base shows whether the leader has written it, because the gateway may have exited just then. */
async function followLeader(step: Step, { leader }: Entry): Promise<LandingEvent> {
  const { parts, key, landing, session } = step;
  if (await parts.store.isAt({ tenantId: key.tenantId, ...leader })) return { type: "unchanged" };
  const result = await directResult(step);
  if (result?.type !== "merged") return REGROUPED;
  if (landing.way === "folder" && result.commit !== undefined && session.deletion === null) {
    const { userId } = landing.approval.requester;
    session.append([{ type: "commit.delivered", commit: result.commit, how: "merge", branch: landing.base, userId, doneBy: "gateway" }]);
  }
  return result;
}

/** Returns null if the base is still at the tested commit. */
async function directResult(step: Step): Promise<LandingEvent | null> {
  const { landing, workspace } = step;
  const { commit: tip } = await workspace.fetchBase();
  if (tip === candidateOf(landing).base.commit) return null;
  const [commit, ...parents] = await testedCommit(step, tip);
  if (commit === undefined) return BASE_MOVED;
  const { head } = landing.work;
  const hasWork = [commit, ...parents].includes(head) || (await isAncestor((await workspace.store()).git, head, tip));
  return hasWork ? { type: "merged", commit } : BASE_MOVED;
}

/** Returns the new commit of the base that has the tested files, followed by its parents; nothing if there is none. */
export async function testedCommit({ landing, workspace }: Step, tip: string): Promise<string[]> {
  const { base, tree } = candidateOf(landing);
  const args = ["log", "--ignore-missing", "--first-parent", "--format=%T %H %P", tip, `^${base.commit}`, "--"];
  const lines = (await (await workspace.store()).git.text(args)).split("\n");
  return (
    lines
      .findLast((line) => line.startsWith(tree))
      ?.split(" ")
      .slice(1) ?? []
  );
}

/**
 * Creates a commit for the work and for each member of its batch. Each has the previous one as its first parent, so that it is one entry
 * in `git log --first-parent`. Returns null if a member can no longer be merged.
 */
async function createCommits(step: Step, call: SessionCall): Promise<{ own: string; tip: string } | null> {
  const { parts, key, landing, session, workspace } = step;
  const [{ base, tree, members = [] }, { head }] = [candidateOf(landing), landing.work];
  const { git, path } = await workspace.store();
  const last = await readCommit(git, head);
  const isOnTop =
    last.parents.join() === base.commit && last.tree === tree && last.message.startsWith(`${landing.options.commitMessage.trim()}\n`);
  if (isOnTop && members.length === 0) return { own: head, tip: head };
  const conventions = await parts.conventions.of(key.tenantId, session, workspace.skipped);
  const create = async (parent: string, work: Pick<Member, "head" | "tree">, { message: input, author }: Omit<Entry, "leader">) => {
    const unsigned = await git.text(["commit-tree", "-p", parent, "-p", work.head, work.tree], {
      input,
      environment: authorVariables(author),
    });
    return (await conventions?.signMerge(path, unsigned)) ?? unsigned;
  };
  const own = isOnTop ? head : await create(base.commit, { head, tree }, await describeMerge(step, call, conventions));
  let tip = own;
  for (const member of members) {
    const entry = await entryOf(step, member);
    if (entry === undefined) return null;
    tip = await create(tip, member, entry);
  }
  await git.bytes(["update-ref", LANDING_REFS + tip, tip]);
  if (landing.way === "remote") await conventions?.showToHooks(tip, head);
  return { own, tip };
}

/** Runs the hooks of the merge commit. */
async function describeMerge(step: Step, call: SessionCall, known?: SessionConventions | null): Promise<Omit<Entry, "leader">> {
  const { parts, key, landing, session, workspace } = step;
  const conventions = known === undefined ? await parts.conventions.of(key.tenantId, session, workspace.skipped) : known;
  const [wanted, { remote }] = [`${landing.options.commitMessage.trim()}\n`, await workspace.place()];
  return {
    message: (await conventions?.checkMerge(wanted)) ?? wanted,
    author: await authorOf(call, remote.isOwn ? remote.location : null),
  };
}

/** Enlists a member, unless an earlier attempt has. If it has any problem, it meets that again when it has the lane. */
async function entryOf(step: Step, member: Member): Promise<Entry | undefined> {
  const { parts, key, landing, signal } = step;
  const [{ base, baseTree }, { landingId, sessionId, tree }] = [candidateOf(landing), member];
  const enlisting = { leader: { landingId: landing.id, step: key.step }, candidate: { base, baseTree, tree }, note: passedText(landing) };
  const ofMember = { tenantId: key.tenantId, landingId, sessionId, step: member.step };
  await parts.runStep({ ...ofMember, enlisting }, signal).catch(() => null);
  signal.throwIfAborted();
  const entry = await readEntry(step, member);
  if (entry === undefined) await parts.store.apply(ofMember, { type: "offered", offer: { base: base.commit } });
  return entry;
}

/** Returns undefined unless the member follows this step, and nobody has stopped it. */
async function readEntry({ parts, key }: Step, { landingId }: Member): Promise<Entry | undefined> {
  const { entry, stop } = (await parts.store.read({ tenantId: key.tenantId, landingId })) ?? {};
  return stop === undefined && entry?.leader.landingId === key.landingId && entry.leader.step === key.step ? entry : undefined;
}

async function areMembersReady(step: Step): Promise<boolean> {
  return (await Promise.all((candidateOf(step.landing).members ?? []).map((member) => readEntry(step, member)))).every(Boolean);
}

async function writeFolder(step: Step, commit: string): Promise<Merged> {
  const { parts, landing, workspace } = step;
  const body = { commit, how: "merge", expectedBase: candidateOf(landing).base.commit, ...workspace.skipped } as const;
  const { body: receipt } = await parts.commits.deliver({ sessionId: landing.sessionId, body }, await beginWrite(step), landing.base);
  return { type: "merged", commit: receipt.commit, message: receipt.warning };
}

async function pushBase(step: Step, commit: string): Promise<Merged> {
  const { parts, landing, session, workspace, signal } = step;
  const { remote, server } = await workspace.place();
  const tested = candidateOf(landing).base.commit;
  const beforeUpdate = async (_branch: string, previous: string | undefined) => {
    if (previous !== tested) throw new GatewayError("CONFLICT", "The base is not at the tested commit.");
    await beginWrite(step);
  };
  const to = { url: server?.pushUrl ?? remote.location, branch: landing.base };
  // The push is a fast-forward of the tested commit. The lease makes it fail if the base was reset or deleted during `pre-push`.
  const request = { commit, session, remote, preferred: null, to, replaces: tested, beforeUpdate, signal, ...workspace.skipped };
  return { type: "merged", commit: (await parts.pusher.push(request)).commit };
}

/** Checks the permissions again, and records that the merge is being sent. A stop that comes before that prevents it. */
export async function beginWrite(step: Step): Promise<SessionCall> {
  const call = await expectMerger(step);
  const isSent = (await areMembersReady(step)) && (await step.parts.store.apply(step.key, { type: "sending" }))?.isSent;
  if (!isSent) throw new GatewayError("CONFLICT", "The landing has left this step.");
  return call;
}

async function expectMerger({ parts, landing, workspace, call: callOf }: Step): Promise<SessionCall> {
  expectUnchanged(landing, (await workspace.read()).work);
  const call = await callOf();
  const mayMerge = await requireMerger(parts, call, landing.approval.requester, landing).then(() => true, orElse(false, "FORBIDDEN"));
  if (!mayMerge) throw new Hold("blocked", "The member or API key of the approval can no longer merge. Ask an admin to approve it.");
  return call;
}
