import { withoutFileMentions } from "../../../agents/runtime/file-mentions.ts";
import { isAncestor, treeOf } from "../../../sessions/git/store-queries.ts";
import { withoutGitSteps } from "../../branch/prompts.ts";
import { LANDING_NOTICE } from "../../reviews/review-texts.ts";
import type { LandingEvent } from "../landing-events.ts";
import { candidateOf, clearedOf, isAllUnread, subjectWith } from "../stored-landing.ts";
import { allowedTests, endUpdate, runAgentTurn } from "./agent-turn.ts";
import { withoutHiddenCommits } from "./hidden-commits.ts";
import { expectUnchanged, Hold, type Step } from "./step.ts";

const RULES =
  `${LANDING_NOTICE} Change only what is necessary, and do not push. Do not delete, skip or ` +
  "weaken tests, and leave their settings, hooks and CI files as they are. In a conflict, keep the lines of both sides word for word " +
  "where you can, because any other change has to be read before it lands. If you cannot repair the work, say why.";

/** Gives the session's branch the tested commit of the base, runs the agent's turn, and commits its result. */
export async function repair(step: Step): Promise<LandingEvent | null> {
  const { parts, key, landing, session, workspace } = step;
  const paragraphs = async (isRepeated: boolean) => [
    withoutGitSteps((await updateBranch(step, isRepeated)) ?? ""),
    withoutFileMentions(landing.repair?.prompt ?? ""),
    RULES,
    allowedTests(landing),
  ];
  if (!(await runAgentTurn(step, paragraphs))) return null;
  await parts.pullRequests.markSent(key.tenantId, session, landing.repair?.feedbackIds ?? []);
  const { commitMessage } = landing.options;
  // All commits of such work become one.
  const message = isAllUnread(landing)
    ? commitMessage
    : `${subjectWith(commitMessage, `repair ${landing.repairs}`)}\n\nRepair by the agent, after the approval.`;
  const work = await workspace.commit(await endUpdate(step), { message, approved: landing.approval.head });
  if (work === null) throw new Hold("repair_failed", "The repair has undone all of the approved work.");
  const { git } = await workspace.store();
  if (!(await isAncestor(git, candidateOf(landing).base.commit, work.head))) {
    throw new Hold("repair_failed", `The agent has not completed the merge with ${landing.base}.`);
  }
  const { base, tree } = candidateOf(landing);
  const known = clearedOf(landing) === landing.work.head ? [tree] : [];
  const combined = await withoutHiddenCommits(step, work, {
    cleared: clearedOf(landing),
    base: base.commit,
    known,
    ...(isAllUnread(landing) && { message }),
  });
  return { type: "repaired", work: combined, tree: await treeOf(git, work.head) };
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
