/* The transitions of a landing before its queue. They change the copy that `advance` has made. */
import { safeMessage } from "../../../core/security/error-message.ts";
import type { LandingEvent, WaitLimit } from "../landing-events.ts";
import { enter, hold, note, restart, wait } from "../landing-phases.ts";
import { isAllUnread, type StoredLanding } from "../stored-landing.ts";

/** A base can get earlier work late, for example if that was merged at a server and the folder has not pulled it yet. */
const FOR_EARLIER_WORK: WaitLimit = { ms: 600_000, reason: "blocked" };

export function followTasks(
  landing: StoredLanding,
  { awaited, needed, concealed, obstacle }: LandingEvent & { type: "tasks_checked" },
): void {
  Object.assign(landing, { awaited, concealed, needed: [...(landing.needed ?? []), ...needed] });
  if (obstacle?.holds) {
    if (landing.phase !== "held" || landing.waitsFor !== obstacle.sessionId) hold(landing, "other_tasks", obstacle.message);
    landing.waitsFor = obstacle.sessionId;
  } else if (obstacle !== undefined) {
    if (landing.phase === "held") enter(landing, "await_tasks");
    Object.assign(landing, { message: safeMessage(obstacle.message), waitsFor: obstacle.sessionId, isPaused: obstacle.isPaused });
  } else if (landing.isTaskDue) beginWork(landing);
  else restart(landing);
}

export function awaitBase(landing: StoredLanding, { sessionId, message }: LandingEvent & { type: "base_lacks" }): void {
  wait(landing, { type: "waiting", key: sessionId, message, limit: FOR_EARLIER_WORK });
  landing.waitsFor = sessionId;
}

/** An approval lets a landing continue without the session, or the commit from after a backup, that has held it. */
export function forgetObstacle(landing: StoredLanding): void {
  const { waitsFor, awaited, needed } = landing;
  if (landing.reason === "changed") landing.isRestored = undefined;
  landing.awaited = awaited?.filter((sessionId) => sessionId !== waitsFor);
  landing.needed = needed?.filter(({ sessionId }) => sessionId !== waitsFor);
}

export function endWork(landing: StoredLanding, { work, base, texts }: LandingEvent & { type: "worked" }): void {
  if (isAllUnread(landing)) Object.assign(landing, { approval: { ...landing.approval, ...base, base: base.head }, cleared: base.head });
  Object.assign(landing, { work, options: { ...landing.options, ...texts }, needsDraft: false, isTaskDue: undefined, needed: undefined });
  landing.answer = undefined;
  note(landing, { kind: "task", text: `Commit ${work.head.slice(0, 10)} has the work.` });
  restart(landing);
}

function beginWork(landing: StoredLanding): void {
  enter(landing, "work");
  landing.repair = { summary: "", prompt: "", usageBefore: landing.usage };
}
