import type { RestClient, Session, SessionActivity } from "#sdk";
import { idle } from "#sdk/gateway/activity-watch";
import { collect } from "../../shared/collect.ts";
import { counted } from "../../shared/counted.ts";
import { pauseText } from "../../shared/pause-text.ts";
import { trueStatus } from "../../shared/true-status.ts";
import { harmless, oneLine } from "../style.ts";

const TEXT_LENGTH = 200;
/** Time for which a list waits for the sessions at work, in ms. */
const ACTIVITY_MS = 3000;

/** Returns the activity of a session. */
export type ActivityReader = (session: Session) => SessionActivity;

/** Lists the sessions at work; none if that fails or takes long, as it does during a takeover in a cluster. */
export function sessionsAtWork(rest: RestClient): Promise<SessionActivity[]> {
  return collect(rest.activity.list({ limit: 100 }, { signal: AbortSignal.timeout(ACTIVITY_MS) }), Number.POSITIVE_INFINITY).catch(
    () => [],
  );
}

/** Reads the sessions at work. Any other session counts as idle. */
export async function activityReader(rest: RestClient): Promise<ActivityReader> {
  const atWork = await sessionsAtWork(rest);
  return (session) => atWork.find((entry) => entry.session.id === session.id) ?? idle(session);
}

/** Words the status of a session for a list. */
export function statusText(activity: SessionActivity): string {
  if (activity.session.archived) return "archived";
  const { kind, text } = trueStatus(activity);
  if (kind === "idle") return activity.session.status;
  if (activity.activeTurn?.isWaitingForWorker) return text;
  return kind === "running" || kind === "waiting" || kind === "failed" ? kind : text;
}

/** Returns the status of a session and its reasons, each with a label. */
export function statusRows(activity: SessionActivity): string[][] {
  const { session, pendingRequests, background = [], pause, queuedTurns } = activity;
  // A usage limit that pauses the session is not a failure.
  const failure = pause?.reason === "usageLimit" ? undefined : session.failure;
  return [
    ["Status", statusText(activity)],
    ...pendingRequests.map((request) => ["Asks", oneLine("question" in request ? request.question : request.title, TEXT_LENGTH)]),
    ...background.map(({ title }) => ["Pending", oneLine(title, TEXT_LENGTH)]),
    ...(pause === undefined ? [] : [["Pause", harmless(pauseText(pause))]]),
    ...(session.landing?.message === undefined ? [] : [["Landing", oneLine(session.landing.message, TEXT_LENGTH)]]),
    ...(failure === undefined ? [] : [["Failure", harmless(failure.message)]]),
    ...(queuedTurns === 0 ? [] : [["Queued", counted(queuedTurns, "turn")]]),
  ];
}
