/* Runs the turn of a task or of a repair, within the permissions and limits of its landing. */
import type { SessionPause } from "../../../../generated/gateway/types.ts";
import { withoutFileMentions } from "../../../agents/runtime/file-mentions.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import { hasMetFullDisk } from "../../../core/util/full-disk.ts";
import { DAILY_LIMIT_REACHED, type JobTurnResult, runJobTurn } from "../../../sessions/api/background/job-turn.ts";
import { costOf } from "../../../sessions/api/background/turn-outcome.ts";
import { upToDateQuery } from "../../../sessions/history/history.ts";
import { readLastMessage } from "../../../sessions/history/turn-report.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import { isHeldPause } from "../../../sessions/state/pause.ts";
import type { SessionState } from "../../../sessions/state/session-state.ts";
import { abbreviatedPaths } from "../../git-commands.ts";
import { costLimit } from "../landing-machine.ts";
import { changeableTests, type StoredLanding } from "../stored-landing.ts";
import { repairPermissions } from "./repair-permissions.ts";
import { Hold, type Step } from "./step.ts";
import { WorkingTime } from "./working-time.ts";

/** Returns the start of the prompt. It is called only before the turn begins. @param isRepeated whether a restart has ended an earlier start */
type Paragraphs = (isRepeated: boolean) => Promise<readonly string[]>;

/** Default of `maxMinutes` for work that is approved in advance. */
const MINUTES_IN_ADVANCE = 120;
const REJECTED_REPAIR = "The user has rejected an earlier repair, which is undone. Read the files again, and follow their comment:";
const REJECTED_WORK = "The user has rejected the work as it was. Follow their comment:";
const PAUSE_CAUSES: Readonly<Record<SessionPause["reason"], string>> = {
  usageLimit: "the agent has reached its usage limit",
  signIn: "the agent's sign-in has failed",
  credits: "the credits at the agent's provider are used up",
};

/** Returns false if the landing has left its step meanwhile. @throws Hold unless the turn has completed */
export async function runAgentTurn(step: Step, paragraphs: Paragraphs): Promise<boolean> {
  const { parts, key, landing } = step;
  const minutes = landing.options.maxMinutes ?? (landing.approval.isInAdvance ? MINUTES_IN_ADVANCE : undefined);
  const [time, { name, failure }] = [new WorkingTime(minutes), turnOf(landing)];
  const { state, error, usage, end } = await runTurn(step, paragraphs, time).finally(() => time.pause());
  const answer = end === null ? "" : await readLastMessage(await upToDateQuery(parts.storage, landing.sessionId), end);
  // The turn of a stopped landing has a cost too.
  await parts.store.apply({ tenantId: key.tenantId, landingId: key.landingId }, { type: "spent", usage, answer });
  if (!(await parts.store.isAt(key))) return false;
  await expectSpace(step, `${name} may have left files missing or incomplete, so check its changes before you approve them.`);
  if (state === "completed") return true;
  if (time.signal.aborted) throw new Hold("limit", `${name} did not complete. The time limit of ${minutes} min is reached.`);
  const lacksCredits = end?.type === "turn_error" && ["INSUFFICIENT_CREDITS", "BUDGET_EXCEEDED"].includes(end.code);
  const isLimited = lacksCredits || error === DAILY_LIMIT_REACHED || costOf(usage) >= costLimit(landing);
  throw new Hold(isLimited ? "limit" : failure, `${name} did not complete. ${error ?? "Its turn was stopped."}`);
}

/** Commits an update of the branch whose conflicts the agent has resolved, and returns the call for that. @throws Hold if some are left */
export async function endUpdate({ landing, workspace, call }: Step): Promise<SessionCall> {
  const [{ unfinished }, own, { name, failure }] = [await workspace.read(), await call(), turnOf(landing)];
  if (unfinished?.unresolved.length) throw new Hold(failure, `${name} has left conflicts in ${abbreviatedPaths(unfinished.unresolved)}.`);
  if (unfinished !== null) await workspace.update(own, { action: "continue" });
  return own;
}

/** Returns the paragraph of a prompt that names `changesTests`; empty if there are none. */
export function allowedTests(landing: StoredLanding): string {
  const patterns = changeableTests(landing);
  if (patterns.length === 0) return "";
  const named = withoutFileMentions(patterns.map((path) => JSON.stringify(path)).join(", "));
  return `The user allows you to change these tests and settings where the task requires it: ${named}.`;
}

function turnOf({ phase }: StoredLanding) {
  return phase === "work"
    ? ({ name: "The task", failure: "task_failed" } as const)
    : ({ name: "The repair", failure: "repair_failed" } as const);
}

/** Returns why a turn is not running; undefined if it is. */
function waitingMessage(name: string, { requests, pause }: SessionState): string | undefined {
  if (requests.size > 0) return "The agent waits for an answer in its session.";
  if (pause === null) return undefined;
  if (!isHeldPause(pause.shown)) return `${name} waits until the agent's usage limit is reset.`;
  return `${name} is paused until you continue its session, because ${PAUSE_CAUSES[pause.shown.reason]}.`;
}

async function runTurn(step: Step, paragraphs: Paragraphs, time: WorkingTime): Promise<JobTurnResult> {
  const { parts, key, landing, session, signal } = step;
  const [{ automationId, approval, phase }, { name }, call] = [landing, turnOf(landing), await step.call()];
  const onWaiting = (needsPerson: boolean) => {
    const message = waitingMessage(name, session.state);
    if (message === undefined) time.run();
    else time.pause();
    const resumes = message !== undefined && !needsPerson;
    return parts.store.apply(key, { type: "repair_paused", message, resumes });
  };
  const { advice, ...policy } = repairPermissions(step);
  // The turn can take hours, in which the session must be free to move to another gateway.
  session.runningRequests--;
  return runJobTurn(parts, {
    call,
    requester: approval.requester,
    id: `${landing.id}.${key.step}`,
    prompt: async (isRepeated) => {
      await expectSpace(step, `${name} begins when it has space again.`);
      // The agent may have lost its price since the approval.
      if (landing.options.maxCost !== undefined)
        (await parts.sessions.catalogues.of(key.tenantId)).checkPrice(session.record.agentType, "/maxCost");
      const rejected = approval.isInAdvance ? REJECTED_WORK : REJECTED_REPAIR;
      const rejections = (landing.rejections ?? []).map((comment) => `${rejected}\n${withoutFileMentions(comment)}`);
      const text = [...(await paragraphs(isRepeated)), advice, ...rejections].filter(Boolean).join("\n\n");
      // The first prompt of a task is the user's, and so names the session.
      return { text, ...((phase !== "work" || landing.hasWorked || automationId !== undefined) && { writtenBy: "gateway" }) };
    },
    ...policy,
    usage: landing.repair?.usageBefore,
    maxCost: costLimit(landing),
    countToday: automationId === undefined ? undefined : (cost) => countToday(step, automationId, cost),
    isStopped: async () => !(await parts.store.isAt(key)),
    onWaiting,
    stop: time.signal,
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
