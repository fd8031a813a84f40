import type { SessionActivity, SessionPause } from "#sdk";
import { isOpenLanding, landingStep } from "./landing.ts";
import { resetTime } from "./pause-text.ts";

/** The status of a session for lists. Unlike `Session.status`, it also covers the time between turns. */
export interface TrueStatus {
  /** `waiting`: for an answer. `held`: paused until a person acts. `paused`: continues by itself. `reviewing`: in a review or landing. */
  readonly kind: "waiting" | "held" | "running" | "paused" | "background" | "reviewing" | "failed" | "idle";
  /** A phrase that follows the name of the session. Empty if it is idle. */
  readonly text: string;
}

const HELD: Readonly<Record<SessionPause["reason"], string>> = {
  usageLimit: "reached its usage limit",
  signIn: "needs a sign-in",
  credits: "is out of credits",
};

/** Decides the status of a session. Pure. @param timeZone by default that of the user */
export function trueStatus(activity: SessionActivity, timeZone?: string): TrueStatus {
  const { session, pendingRequests, pendingCount, activeTurn, queuedTurns, background = [], pause, failure } = activity;
  if (pendingCount > 0) {
    return { kind: "waiting", text: pendingRequests[0]?.type === "question_requested" ? "asks a question" : "asks for permission" };
  }
  if (session.isInTerminal) return { kind: "background", text: "open in a terminal" };
  if (activeTurn?.isWaitingForWorker) return { kind: "running", text: "waits for a worker" };
  const { landing } = session;
  if (activeTurn !== null && landing?.state !== "repairing") return { kind: "running", text: "Working" };
  if (pause?.resumesAt !== undefined) {
    return { kind: "paused", text: `waits until ${resetTime(pause.resumesAt, Date.parse(session.updatedAt), timeZone)}` };
  }
  // A newer gateway may have further reasons.
  if (pause !== undefined) return { kind: "held", text: HELD[pause.reason] ?? "is paused" };
  if (landing?.state === "held") return { kind: "held", text: "has a held landing" };
  if (landing?.state === "working") return { kind: "running", text: "Working" };
  if (landing?.reason === "other_tasks") return { kind: "paused", text: "waits for other tasks" };
  if (landing !== undefined && isOpenLanding(landing))
    return { kind: landing.state === "waiting" ? "paused" : "reviewing", text: `landing: ${landingStep(landing)}` };
  if (queuedTurns > 0) return { kind: "running", text: "Working" };
  if (background.length > 0) return { kind: "background", text: "works in the background" };
  if (session.reviewState !== undefined)
    return { kind: "reviewing", text: session.reviewState === "waiting" ? "review waits" : "in review" };
  return failure !== undefined || session.status === "error" ? { kind: "failed", text: "Failed" } : { kind: "idle", text: "" };
}

/** Whether a session continues only after a person has acted. Pure. */
export function needsPerson({ kind }: TrueStatus): boolean {
  return kind === "waiting" || kind === "held";
}

/** Whether the work of a session has ended. Pure. */
export function isAtRest({ kind }: TrueStatus): boolean {
  return kind === "idle" || kind === "failed";
}
