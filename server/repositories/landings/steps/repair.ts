import { withoutFileMentions } from "../../../agents/runtime/file-mentions.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { hasMetFullDisk } from "../../../core/util/full-disk.ts";
import { DAILY_LIMIT_REACHED, type JobTurnResult, runJobTurn } from "../../../sessions/api/background/job-turn.ts";
import { costOf } from "../../../sessions/api/background/turn-outcome.ts";
import { isAncestor, treeOf } from "../../../sessions/git/store-queries.ts";
import { upToDateQuery } from "../../../sessions/history/history.ts";
import { readLastMessage } from "../../../sessions/history/turn-report.ts";
import { withoutGitSteps } from "../../branch/prompts.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { LANDING_NOTICE } from "../../reviews/review-texts.ts";
import type { LandingEvent } from "../landing-events.ts";
import { costLimit } from "../landing-machine.ts";
import { candidateOf, type StoredLanding, subjectWith } from "../stored-landing.ts";
import { withoutHiddenCommits } from "./repair-history.ts";
import { repairPermissions } from "./repair-permissions.ts";
import { expectUnchanged, Hold, type Step } from "./step.ts";

const RULES =
  `${LANDING_NOTICE} Change only what is necessary, and do not push. Do not delete, skip or ` +
  "weaken tests, and leave their settings, hooks and CI files as they are. In a conflict, keep the lines of both sides word for word " +
  "where you can, because any other change has to be read before it lands. If you cannot repair the work, say why.";
const REJECTED = "The user has rejected an earlier repair, which is undone. Read the files again, and follow their comment:";

/** Gives the session's branch the tested commit of the base, runs the agent's turn, and commits its result. */
export async function repair(step: Step): Promise<LandingEvent | null> {
  const { parts, key, landing, session, workspace } = step;
  const { state, error, usage, end } = await runTurn(step);
  const answer = end === null ? "" : await readLastMessage(await upToDateQuery(parts.storage, landing.sessionId), end);
  // The turn of a stopped landing has a cost too.
  await parts.store.apply({ tenantId: key.tenantId, landingId: key.landingId }, { type: "spent", usage, answer });
  if (!(await parts.store.isAt(key))) return null;
  await expectSpace(step, "The repair may have left files missing or incomplete, so check its changes before you approve them.");
  if (state !== "completed") {
    const lacksCredits = end?.type === "turn_error" && ["INSUFFICIENT_CREDITS", "BUDGET_EXCEEDED"].includes(end.code);
    const reason = lacksCredits || error === DAILY_LIMIT_REACHED || costOf(usage) >= costLimit(landing) ? "limit" : "repair_failed";
    throw new Hold(reason, `The repair did not complete. ${error ?? "Its turn was stopped."}`);
  }
  await parts.pullRequests.markSent(key.tenantId, session, landing.repair?.feedbackIds ?? []);
  const [{ unfinished }, call] = [await workspace.read(), await step.call()];
  if (unfinished?.unresolved.length)
    throw new Hold("repair_failed", `The repair has left conflicts in ${abbreviatedPaths(unfinished.unresolved)}.`);
  if (unfinished !== null) await workspace.update(call, { action: "continue" });
  const message = `${subjectWith(landing.options.commitMessage, `repair ${landing.repairs}`)}\n\nRepair by the agent, after the approval.`;
  const work = await workspace.commit(call, { message, approved: landing.approval.head });
  if (work === null) throw new Hold("repair_failed", "The repair has undone all of the approved work.");
  const { git } = await workspace.store();
  if (!(await isAncestor(git, candidateOf(landing).base.commit, work.head))) {
    throw new Hold("repair_failed", `The agent has not completed the merge with ${landing.base}.`);
  }
  return { type: "repaired", work: await withoutHiddenCommits(step, work), tree: await treeOf(git, work.head) };
}

async function runTurn(step: Step): Promise<JobTurnResult> {
  const { parts, key, landing, session, signal } = step;
  const [{ automationId }, call] = [landing, await step.call()];
  const waitReason = (isAsking: boolean) => {
    if (isAsking) return "The agent waits for an answer in its session.";
    return session.state.pause === null ? undefined : "The repair waits until the agent's usage limit is reset.";
  };
  const { advice, ...policy } = repairPermissions(step);
  // The turn can take hours, in which the session must be free to move to another gateway.
  session.runningRequests--;
  return runJobTurn(parts, {
    call,
    requester: landing.approval.requester,
    id: `${landing.id}.${key.step}`,
    prompt: async (isRepeated) => {
      await expectSpace(step, "The repair begins when it has space again.");
      const update = withoutGitSteps((await updateBranch(step, isRepeated)) ?? "");
      const rejections = (landing.rejections ?? []).map((comment) => `${REJECTED}\n${withoutFileMentions(comment)}`);
      const paragraphs = [update, withoutFileMentions(landing.repair?.prompt ?? ""), RULES, advice, ...rejections];
      return { text: paragraphs.filter(Boolean).join("\n\n"), writtenBy: "gateway" };
    },
    ...policy,
    usage: landing.repair?.usageBefore,
    maxCost: costLimit(landing),
    countToday: automationId === undefined ? undefined : (cost) => countToday(step, automationId, cost),
    isStopped: async () => !(await parts.store.isAt(key)),
    onWaiting: (isAsking) => parts.store.apply(key, { type: "repair_paused", message: waitReason(isAsking) }),
    signal,
  }).finally(() => session.runningRequests++);
}

/** An agent that cannot write a file may leave it out, and still report success. */
async function expectSpace({ parts }: Step, advice: string): Promise<void> {
  if (await hasMetFullDisk(parts.storage.layout.files)) throw new Hold("disk_full", `The gateway's disk is full. ${advice}`);
}

/** See `JobTurn.countToday`. It also counts after the landing has been stopped. */
async function countToday({ parts, key: { tenantId, landingId } }: Step, automationId: string, cost: number): Promise<number> {
  const { store, automationCosts } = parts;
  const also = (_after: StoredLanding, before: StoredLanding | null) => [
    automationCosts.add(automationId, cost - (before?.countedCost ?? 0)),
  ];
  if (cost > 0) await store.apply({ tenantId, landingId }, { type: "counted", cost }, { actor: BY_GATEWAY, also });
  return automationCosts.left(tenantId, automationId);
}

/** Returns the prompt for the part of the update that the agent has to do, if there is one. */
async function updateBranch({ landing, workspace, call }: Step, isRepeated: boolean): Promise<string | undefined> {
  const { base, tree } = candidateOf(landing);
  const { work, unfinished } = await workspace.read();
  if (unfinished !== null) return unfinished.view.prompt;
  const { git } = await workspace.store();
  const isUpdated = await isAncestor(git, base.commit, work.head);
  // An earlier attempt may have updated the branch, or begun the turn.
  const isContinued = isRepeated || (work.head !== landing.work.head && (await treeOf(git, work.head)) === tree);
  if (!isContinued) expectUnchanged(landing, work);
  return isUpdated ? undefined : (await workspace.update(await call(), { method: "merge" }, base)).prompt;
}
