/* The phase `work`: the agent does the task, and its result becomes one commit on top of the base. */
import { isAncestor, mergeBase, treeOf } from "../../../sessions/git/store-queries.ts";
import { replanSetup } from "../../../sessions/reduction/setup-record.ts";
import { withoutGitSteps } from "../../branch/prompts.ts";
import type { LandingEvent } from "../landing-events.ts";
import { clearedOf, isAllUnread } from "../stored-landing.ts";
import { allowedTests, endUpdate, runAgentTurn } from "./agent-turn.ts";
import { expectEarlierWork } from "./earlier-work.ts";
import { withoutHiddenCommits } from "./hidden-commits.ts";
import { expectNoNamesake } from "./landed-since.ts";
import { Hold, type Step } from "./step.ts";

const RULES =
  "The user has approved this task in advance. After your turn, the gateway commits, tests and merges your changes, so do not push. " +
  "Nobody answers questions. Add tests for new behaviour. The existing tests have to pass as they are: do not delete, skip or weaken " +
  "them, and leave their settings, hooks and CI files as they are. If you cannot do the task, change nothing and say why.";
const CONTINUED = "An earlier turn has worked on this task, and its changes are still in the files. Continue from there.";

export async function work(step: Step): Promise<LandingEvent | null> {
  const { landing, workspace } = step;
  const { task, commitMessage } = landing.options;
  const paragraphs = async () => [task ?? "", landing.hasWorked ? CONTINUED : "", await updateBranch(step), RULES, allowedTests(landing)];
  // The run of an automation has had its turn.
  if ((task !== undefined || landing.rejections !== undefined) && !(await runAgentTurn(step, paragraphs))) return null;
  const call = await endUpdate(step);
  const [tip, { work: present }, { git }] = [await workspace.fetchBase(), await workspace.read(), await workspace.store()];
  const base = await mergeBase(git, present.head, tip.commit);
  if (base === null) throw new Hold("blocked", `The work has no commit in common with ${landing.base}.`);
  const [files, unchanged] = [await treeOf(git, base), new Hold("task_failed", "The task has changed nothing.")];
  if (present.files === files) throw unchanged;
  const texts = landing.needsDraft ? await workspace.draft(call) : { commitMessage };
  const committed = await workspace.commit(call, { message: texts.commitMessage });
  if (committed === null) throw unchanged;
  const cleared = isAllUnread(landing) ? base : clearedOf(landing);
  const combined = await withoutHiddenCommits(step, committed, { cleared, base, message: texts.commitMessage });
  return { type: "worked", work: combined, base: { head: base, files }, texts };
}

/** Gives the session the newest commit of the base. Returns the prompt for the part of that which the agent has to do. */
async function updateBranch(step: Step): Promise<string> {
  const { parts, session, workspace } = step;
  const { work: present, unfinished } = await workspace.read();
  if (unfinished !== null) return withoutGitSteps(unfinished.view.prompt ?? "");
  const base = await workspace.fetchBase();
  await expectNoNamesake(step, base);
  await expectEarlierWork(step, base);
  if (await isAncestor((await workspace.store()).git, base.commit, present.head)) return "";
  // The new commits may have other dependencies. This comes first, because a further attempt would find nothing to update.
  if (await replanSetup(parts.storage.layout, session.record.id, "ended")) session.agent.outdate();
  return withoutGitSteps((await workspace.update(await step.call(), { method: "merge" }, base)).prompt ?? "");
}
