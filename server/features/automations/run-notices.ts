import type { Statement } from "../../core/storage/requests.ts";
import { notify, withdrawNotice } from "../notifications/notice.ts";
import { hasNothingToReport } from "./answer.ts";
import type { StoredAutomation, StoredRun } from "./automation.ts";
import { endRun, type RunEnd, type RunInput } from "./run-store.ts";
import type { StoredStep } from "./steps/stored-step.ts";

type Owned = Pick<StoredAutomation, "name" | "createdBy">;

/** Silence must not be taken for a result without findings. */
const NO_ANSWER = "The agent finished without writing an answer.";
/** Number of different reasons that a summary of failures lists. */
const LISTED_REASONS = 5;

/** Returns the statements that report to the creator of an automation what a run has found, if they want to know. */
export function reportRun(automation: Owned, run: StoredRun, end: RunEnd): Statement[] {
  const { report } = run.definition;
  const { status, answer } = end;
  if (status !== "succeeded" || report === "never" || answer === null) return [];
  if (report === "findings" && hasNothingToReport(answer)) return [];
  return notify({ ...noticeOf(automation, run.id), key: "end", kind: "report", text: answer.trim() === "" ? NO_ANSWER : answer });
}

/** Returns the statements that report to the creator of an automation why a run has failed. */
export function reportFailure(automation: Owned, runId: string, text: string): Statement[] {
  return notify({ ...noticeOf(automation, runId), key: "end", kind: "automationFailed", text });
}

/** Returns the statements that send one summary of the failures that have paused an automation. @param messages one for each run */
export function reportPause(automation: Owned, runId: string, problem: string, messages: readonly string[]): Statement[] {
  const counts = new Map<string, number>();
  for (const message of messages) counts.set(message, (counts.get(message) ?? 0) + 1);
  const reasons = [...counts].slice(0, LISTED_REASONS).map(([message, count]) => `- ${count} × ${message}`);
  const more = counts.size > LISTED_REASONS ? [`- ${counts.size - LISTED_REASONS} other reasons`] : [];
  const advice = "Until you resume it, queued runs wait, and its triggers start no runs. Failed runs can be repeated.";
  return reportFailure(automation, runId, [problem, [...reasons, ...more].join("\n"), advice].join("\n\n"));
}

/** Returns the statements that notify the creator of an automation, once a day, that runs wait because of a limit. */
export function reportDailyLimit({ id, name, createdBy }: StoredAutomation, limit: string, day: number): Statement[] {
  const text = `The automation has reached its daily limit of ${limit}. Further runs wait until midnight UTC, or until you raise the limit.`;
  return notify({ userId: createdBy, title: name, subject: `automations/${id}`, key: `${day} ${limit}`, kind: "budgetExceeded", text });
}

/** Returns the statements that notify a member that they have got the automation of somebody who has left. */
export function reportTransfer({ id, name, version, secrets }: StoredAutomation, userId: string): Statement[] {
  const advice = secrets === null ? "" : " They may know the secret of its webhook, so replace that first.";
  const text = `The automation is yours now, because its creator has left. It is paused, and acts in your name once you resume it.${advice}`;
  return notify({ userId, title: name, subject: `automations/${id}`, key: `transfer ${version}`, kind: "report", text });
}

/** Returns the statements that end a run whose job was given up, so that the next runs do not wait for it. */
export function giveUpRun(
  { runId, automationId }: RunInput,
  userId: string | null,
  outcome: "dead" | "cancelled",
  now: number,
): Statement[] {
  const run = { id: runId, automationId };
  if (outcome === "cancelled") return endRun(run, { status: "cancelled", cost: null, answer: null }, now);
  const error = { code: "INTERNAL", message: "The run failed with an internal error. The gateway's log has the cause." } as const;
  const ended = endRun(run, { status: "failed", cost: null, answer: null, error }, now);
  if (userId === null) return ended;
  return [...ended, ...reportFailure({ name: "Automation", createdBy: userId }, runId, error.message)];
}

/** Returns the statements that ask the creator of an automation to decide a step. */
export function askForDecision(automation: Owned, runId: string, step: string, question: string): Statement[] {
  return notify({ ...noticeOf(automation, runId), key: step, kind: "approval", text: question });
}

/** Returns the statements that withdraw the questions about the steps of a run that wait for a decision. */
export function withdrawQuestions({ createdBy }: Owned, runId: string, steps: readonly Pick<StoredStep, "name" | "status">[]): Statement[] {
  const waiting = steps.filter(({ status }) => status === "waiting");
  return waiting.flatMap(({ name }) => withdrawNotice({ userId: createdBy, subject: runSubject(runId), key: name }));
}

function noticeOf({ name, createdBy }: Owned, runId: string) {
  return { userId: createdBy, title: name, subject: runSubject(runId), runId };
}

function runSubject(runId: string): string {
  return `automation-runs/${runId}`;
}
