/* The ways in which a landing enters a phase, waits in one, or leaves the queue. They change the copy that `advance` has made. */
import type { HoldReason } from "../../../generated/gateway/types.ts";
import { safeMessage, truncate } from "../../core/security/error-message.ts";
import { isoTime } from "../../core/util/text.ts";
import type { LandingEvent, Note, WaitLimit } from "./landing-events.ts";
import { type DelayReason, hasEnded, type Phase, QUOTE_OPENING, type StoredLanding } from "./stored-landing.ts";

type Delay = Pick<LandingEvent & { type: "delayed" }, "reason" | "message" | "base">;

export const DEFAULT_WAIT: WaitLimit = { ms: 6 * 3_600_000, reason: "blocked" };
/** Time for which a waiting landing keeps the lane, in ms. A host needs some seconds after each merge to check the next pull request. */
const LANE_WAIT_MS = 20_000;
/** The first and the longest time after which a landing tries again, in seconds. The time doubles in between. */
const DELAYS: Readonly<Record<DelayReason, readonly [first: number, most: number]>> = {
  base_fails: [300, 6 * 3600],
  timed_out: [1800, 6 * 3600],
  base_moves: [15, 300],
  disk_full: [5, 120],
  setup_failed: [15, 900],
  not_run: [15, 900],
};
const MAX_STEPS = 100;
/** Length to which the message of a hold is truncated if the agent's words follow. */
const MAX_CAUSE = 200;

/** Begins a phase. A stop that has waited for the result of a merge takes effect now. */
export function enter(landing: StoredLanding, wanted: Phase, text?: string): void {
  const stop = hasEnded(wanted) ? undefined : landing.stop;
  const phase = stop === undefined ? wanted : "stopped";
  const sentences = [stop?.message, text].filter((sentence) => sentence !== undefined);
  const message = sentences.length === 0 ? undefined : safeMessage(sentences.join(" "));
  // A repair has changed the files that `unread` describes.
  if (landing.phase === "repair" && landing.candidate !== undefined) landing.candidate.unread = undefined;
  Object.assign(landing, {
    phase,
    message,
    step: landing.step + 1,
    isSent: false,
    reason: phase === "await_tasks" ? "other_tasks" : undefined,
    waitsFor: undefined,
    waiting: undefined,
    repair: undefined,
    postponed: undefined,
    offer: undefined,
    entry: undefined,
    isBatched: undefined,
    isPaused: undefined,
    resumes: undefined,
    testsEndAt: undefined,
  });
  if (phase === "held" || phase === "wait") landing.hasTurn = undefined;
  landing.hasLane &&= needsLane(landing) && (phase === "prepare" || phase === "fix" || phase === "test" || phase === "merge");
  const place = landing.commit === undefined ? landing.base : `${landing.base}, as commit ${landing.commit.slice(0, 10)}`;
  const result = phase === "ready" ? "The pull request stays open." : `The work is in ${place}.`;
  if (phase === "held" || hasEnded(phase)) note(landing, { kind: phase === "held" ? "held" : "ended", text: message ?? result });
}

/** Continues with the newest commit of the base. */
export function restart(landing: StoredLanding): void {
  if (landing.isTaskDue || landing.awaited?.length) enter(landing, "await_tasks");
  else enter(landing, needsLane(landing) && !landing.hasLane ? "queue" : "prepare");
}

/** A pull request takes the lane to begin its turn, and after its checks unless the host has a merge queue. */
export function needsLane({ way, pushed, work, needsTurn }: StoredLanding): boolean {
  return needsTurn === true || way !== "pull_request" || (pushed?.commit === work.head && pushed.result === "passed" && !pushed.usesQueue);
}

export function wait(landing: StoredLanding, event: LandingEvent & { type: "waiting" }): void {
  const { message, key = "", limit = DEFAULT_WAIT, resumes } = event;
  const now = landing.updatedAt;
  const since = landing.waiting?.key === key ? landing.waiting.since : now;
  Object.assign(landing, { waiting: { key, since }, message: safeMessage(message), isPaused: limit.isForPerson ?? resumes, resumes });
  if (now - since >= LANE_WAIT_MS) landing.hasLane = false;
  // A held landing would not notice the result of its merge.
  if (now - since >= limit.ms && !landing.isSent) hold(landing, limit.reason, message);
}

/** Leaves the queue until a cause outside of the work may have ended. */
export function delay(landing: StoredLanding, cause: Delay): void {
  const { reason, message, base } = cause;
  const count = landing.delay?.reason === reason ? landing.delay.count + 1 : 0;
  const [first, most] = DELAYS[reason];
  const text = landing.steps.at(-1)?.text === message ? "It waits until that changes." : message;
  if (!isSameDelay(landing, cause)) note(landing, { kind: "waiting", text });
  enter(landing, "wait", message);
  if (landing.phase !== "wait") return;
  const until = landing.updatedAt + 1000 * Math.min(first * 2 ** count, most);
  Object.assign(landing, { reason, fixTried: undefined, delay: { reason, base, count, until } });
}

export function isSameDelay({ delay: last }: StoredLanding, { reason, base }: Delay): boolean {
  return last?.reason === reason && last.base?.commit === base?.commit;
}

export function hold(landing: StoredLanding, reason: HoldReason, message: string): void {
  const answer = ["repair_failed", "task_failed", "limit"].includes(reason) ? landing.answer : undefined;
  enter(landing, "held", answer === undefined ? message : `${truncate(message, MAX_CAUSE)}${QUOTE_OPENING}${answer}`);
  if (landing.phase === "held") landing.reason = reason;
}

export function note(landing: StoredLanding, { text, ...fields }: Note): void {
  landing.steps = [...landing.steps, { at: isoTime(landing.updatedAt), ...fields, text: safeMessage(text) }].slice(-MAX_STEPS);
}
