/* Writes the base. Each attempt first asks whether an earlier one has succeeded, so that nothing is merged twice. */
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { isAncestor, LANDING_REFS } from "../../../sessions/git/store-queries.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import { authorOf } from "../../deliveries/commits-operations.ts";
import { orElse } from "../../failures.ts";
import { authorVariables } from "../../folders/user-git.ts";
import type { LandingEvent } from "../landing-machine.ts";
import { requireMerger } from "../landing-parts.ts";
import { candidateOf } from "../stored-landing.ts";
import { expectUnchanged, Hold, type Step } from "./step.ts";

export const BASE_MOVED = { type: "base_moved" } as const;

/** Merges into a folder, or pushes to a git server. */
export async function mergeDirectly(step: Step): Promise<LandingEvent> {
  const { landing } = step;
  const earlier = await directResult(step);
  if (earlier !== null) return earlier;
  if (landing.stop !== undefined) return { type: "abandoned", message: landing.stop.message };
  const commit = await createCommit(step, await step.call());
  try {
    return await (landing.way === "folder" ? writeFolder(step, commit) : pushBase(step, commit));
  } catch (error) {
    const result = await directResult(step);
    if (result === null) throw error;
    return result;
  }
}

/** Returns null if the base is still at the tested commit. */
async function directResult(step: Step): Promise<LandingEvent | null> {
  const { landing, workspace } = step;
  const { commit: tip } = await workspace.fetchBase();
  if (tip === candidateOf(landing).base.commit) return null;
  const commit = (await isAncestor((await workspace.store()).git, landing.work.head, tip)) ? await testedCommit(step, tip) : undefined;
  return commit === undefined ? BASE_MOVED : { type: "merged", commit };
}

/** Returns the new commit of the base that has the tested files; undefined if there is none. */
export async function testedCommit({ landing, workspace }: Step, tip: string): Promise<string | undefined> {
  const { base, tree } = candidateOf(landing);
  const log = await (await workspace.store()).git.text(["log", "--first-parent", "--format=%T %H", tip, `^${base.commit}`, "--"]);
  return log
    .split("\n")
    .findLast((line) => line.startsWith(tree))
    ?.split(" ")[1];
}

/** Returns a commit with the tested files whose first parent is the base, so that it is one entry in `git log --first-parent`. */
async function createCommit({ parts, key, landing, session, workspace }: Step, call: SessionCall): Promise<string> {
  const [{ base, tree }, { head }] = [candidateOf(landing), landing.work];
  const [{ git, path }, { remote }] = [await workspace.store(), await workspace.place()];
  const message = `${landing.options.commitMessage.trim()}\n`;
  const described = await git.text(["log", "-1", "--format=%P %T %B", head, "--"]);
  if (`${described}\n`.startsWith(`${base.commit} ${tree} ${message}`)) return head;
  const conventions = await parts.conventions.of(key.tenantId, session, workspace.skipped);
  const input = (await conventions?.checkMerge(message)) ?? message;
  const environment = authorVariables(await authorOf(call, remote.isOwn ? remote.location : null));
  const unsigned = await git.text(["commit-tree", "-p", base.commit, "-p", head, tree], { input, environment });
  const commit = (await conventions?.signMerge(path, unsigned)) ?? unsigned;
  await git.bytes(["update-ref", LANDING_REFS + commit, commit]);
  if (landing.way === "remote") await conventions?.showToHooks(commit, head);
  return commit;
}

async function writeFolder(step: Step, commit: string): Promise<LandingEvent> {
  const { parts, landing, workspace } = step;
  const body = { commit, how: "merge", expectedBase: candidateOf(landing).base.commit, ...workspace.skipped } as const;
  const { body: receipt } = await parts.commits.deliver({ sessionId: landing.sessionId, body }, await beginWrite(step), landing.base);
  return { type: "merged", commit: receipt.commit, message: receipt.warning };
}

async function pushBase(step: Step, commit: string): Promise<LandingEvent> {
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
export async function beginWrite({ parts, key, landing, workspace, call: callOf }: Step): Promise<SessionCall> {
  expectUnchanged(landing, (await workspace.read()).work);
  const call = await callOf();
  const mayMerge = await requireMerger(parts, call, landing.approval.requester, landing).then(() => true, orElse(false, "FORBIDDEN"));
  if (!mayMerge) throw new Hold("blocked", "The member or API key of the approval can no longer merge. Ask an admin to approve it.");
  if (!(await parts.store.apply(key, { type: "sending" }))?.isSent) throw new GatewayError("CONFLICT", "The landing has left this step.");
  return call;
}
