import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { SessionPause } from "../../../generated/gateway/types.ts";
import type { TurnFailure, TurnOutcome } from "../../agents/runtime/turn-outcome.ts";
import type { AcceptedTurn, Resumption } from "../../core/storage/accepted-turn.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { emptyReasonOf } from "./empty-turn.ts";
import { untakenField } from "./guidance.ts";
import { isBeforeReset, type Pause, type PauseContext, pauseOf, waitFor } from "./pause.ts";
import { withdrawTurn } from "./queue-steps.ts";
import { type ActiveTurn, type StepBuilder, SYSTEM_USER, termsOf, userOfTurn, type WorkOrigin } from "./session-state.ts";

/*
 * Steps of the state machine for pauses. The turn that continues the work is recorded together with the failure, like a queued turn. So it
 * survives whatever they survive, and starts once.
 */

/** Number of failed attempts to continue after which only a person starts the next one. */
export const MAX_FAILURES = 3;
/** Delay of the next attempt if the provider still rejects requests after the reset, in ms. Its clock may be behind. */
const RETRY_MS = 60_000;
const CONTINUE = { text: "Continue the work where it was interrupted.", writtenBy: "gateway" } as const;

/** Pauses the session if the failure of its running turn calls for that. Returns the failure as the log gets it. */
export function pauseAfter<Failure extends TurnFailure>(
  builder: StepBuilder,
  failure: Failure,
  context: PauseContext,
  now: number,
): Failure {
  const { active, queue, pause, closing, origin } = builder.state;
  const { pause: cause, ...plain } = failure;
  if (cause === undefined || active === null || active.phase === "stopping" || closing !== null) return failure;
  const isLimit = cause.reason === "usageLimit";
  // The agent has tried by itself during a pause, whose work will still be continued. That does not cover the work of another user.
  const isCovered = pause?.turn !== undefined && (origin === null || userOfTurn(origin) === pause.turn.userId);
  if (isCovered && active.turn.startedBy === "agent") return { ...failure, pause: pause.shown };
  const terms = termsOf(active.turn, origin);
  // Untaken guidance joins the queue at the end of the turn.
  const hasQueue = queue.some(waits) || untakenField(active.guidance).untakenGuidance !== undefined;
  // Behind a turn that is not continued, the next one waits for the limit of the sign-in, or starts a pause by its own failure.
  const isWanted = !terms.skipsPause && (hasQueue || isLimit || active.turn.resumption !== undefined);
  if (!isWanted || pause?.turn !== undefined) return isLimit ? failure : (plain as Failure);
  const turn = continuation(active, terms, cause, context, now);
  const next = pauseOf(turn);
  builder.effect({ kind: "record", turn });
  builder.set({ pause: next });
  return { ...failure, pause: next?.shown };
}

/** Like `pauseAfter`, for any outcome. A turn that has completed during a pause shows that the agent works again. */
export function pauseAtEnd(builder: StepBuilder, outcome: TurnOutcome, context: PauseContext, now: number): TurnOutcome {
  if (outcome.kind === "failed") return pauseAfter(builder, outcome, context, now);
  const { active, queue } = builder.state;
  if (active === null || !provesAccess(active, outcome)) return outcome;
  if (queue.length === 0) dropContinuation(builder, SYSTEM_USER);
  else endPause(builder);
  return outcome;
}

/** Whether the end of a turn shows that the provider accepts requests. A command, or a prompt that a hook rejects, may need none. */
export function provesAccess(active: ActiveTurn, { kind }: TurnOutcome): boolean {
  const { startedBy, text } = active.turn;
  return kind === "complete" && startedBy !== "agent" && !text.startsWith("/") && emptyReasonOf(active) === undefined;
}

/** Applies a new turn to the pause. Unless a reset is ahead, a prompt counts as a request to try again. */
export function pauseAtPrompt(builder: StepBuilder, turn: AcceptedTurn, now: number): void {
  const { pause } = builder.state;
  if (turn.interrupts) dropContinuation(builder, turn.userId);
  else if (pause !== null && waits(turn) && !isBeforeReset(pause.shown, now)) endPause(builder);
}

/** Lets the next turn start. */
export function endPause(builder: StepBuilder): void {
  const { pause } = builder.state;
  if (pause !== null) builder.set({ pause: { ...pause, isEnded: true } });
}

/** Withdraws the turn that would continue the interrupted work, if there is one. */
export function dropContinuation(builder: StepBuilder, userId: string): void {
  const turn = builder.state.pause?.turn;
  if (turn !== undefined) withdrawTurn(builder, turn.turnId, userId);
}

/** Withdraws all turns that wait. */
export function stopPause(builder: StepBuilder, userId: string): void {
  dropContinuation(builder, userId);
  for (const { turnId } of builder.state.queue) withdrawTurn(builder, turnId, userId);
}

/** Restores the wait for a limit of the sign-in, which is not stored with the session, even if that limit has reset meanwhile. */
export function restoreWait(builder: StepBuilder, { reached }: PauseContext): void {
  const { pause, queue, active } = builder.state;
  const first = queue.find(waits);
  if (pause !== null || active !== null || reached === undefined || first === undefined || first.position >= reached.resetsAt) return;
  // The position of a turn is the time of its acceptance.
  builder.set({ pause: { shown: waitFor(reached), since: Math.max(first.position, reached.since) } });
}

/** Removes the turn that may start now from the queue or the pause, and returns it. */
export function takeNext(builder: StepBuilder, context: PauseContext, now: number): AcceptedTurn | undefined {
  const { queue } = builder.state;
  const pause = currentPause(builder, context, now);
  const isPaused = pause !== null && !isOver(pause, context, now);
  const turn = isPaused ? queue.find((queued) => !waits(queued)) : (pause?.turn ?? queue[0]);
  builder.set({ pause: isPaused ? pause : null, queue: queue.filter((queued) => queued !== turn) });
  if (turn === undefined || pause === null || isPaused) return turn;
  if (turn.resumption === undefined || !hasOtherAgent(pause, context)) return { ...turn, pausedSince: pause.since };
  const [{ writtenBy, ...resumed }, { clientTurnId, ...task }] = [turn, turn.resumption.task];
  return { ...resumed, ...task, pausedSince: pause.since };
}

function waits({ skipsPause, interrupts }: AcceptedTurn): boolean {
  return !skipsPause && !interrupts;
}

function currentPause({ state: { pause, queue } }: StepBuilder, { reached }: PauseContext, now: number): Pause | null {
  if (pause?.turn !== undefined) return pause;
  if (!queue.some(waits)) return null;
  if (pause?.isEnded || reached === undefined || reached.resetsAt <= now) return pause && { ...pause, isEnded: true };
  return { shown: waitFor(reached), since: pause?.since ?? now };
}

function isOver(pause: Pause, context: PauseContext, now: number): boolean {
  const { resumesAt } = pause.shown;
  return pause.isEnded === true || hasOtherAgent(pause, context) || (resumesAt !== undefined && Date.parse(resumesAt) <= now);
}

function hasOtherAgent({ turn }: Pause, { agentType }: PauseContext): boolean {
  return turn?.resumption !== undefined && turn.resumption.agentType !== agentType;
}

/** Returns the turn that continues the work of a failed one. */
function continuation(
  { turn, hasCalledTool }: ActiveTurn,
  terms: WorkOrigin,
  cause: SessionPause,
  context: PauseContext,
  now: number,
): AcceptedTurn {
  const { turnId, text, attachments, shown, writtenBy, resumption: earlier } = turn;
  const { clientTurnId, pairedDeviceId } = terms;
  const userId = userOfTurn(terms);
  const prompt = { ...(text === "" ? CONTINUE : { text }), ...omitUndefined({ attachments, shown, writtenBy }) };
  const task = earlier?.task ?? { ...prompt, ...omitUndefined({ clientTurnId }) };
  const failures = earlier === undefined || hasCalledTool ? 0 : earlier.failures + 1;
  const resetsAt = Date.parse(cause.resetsAt ?? "");
  const isAutomatic = !Number.isNaN(resetsAt) && failures < MAX_FAILURES && !context.asks(userId);
  const pause = isAutomatic ? { ...cause, resumesAt: new Date(resetsAt > now ? resetsAt : now + RETRY_MS).toISOString() } : cause;
  const count = (earlier?.count ?? 0) + 1;
  const resumption: Resumption = { pause, since: now, turnId, agentType: context.agentType, task, count, failures };
  // An agent keeps neither a command nor a prompt that it has rejected for its sign-in.
  const isRepeated = !hasCalledTool && (cause.reason !== "usageLimit" || text.startsWith("/"));
  // Features recognize their turns by the prefix of this ID.
  const derivedId = `${task.clientTurnId}.0.${count}`;
  const hasId = task.clientTurnId !== undefined && derivedId.length <= SCALARS.ClientTurnId.maxLength;
  return {
    turnId: context.newTurnId(),
    ...(isRepeated ? prompt : CONTINUE),
    ...(hasId && { clientTurnId: derivedId }),
    userId,
    ...omitUndefined({ pairedDeviceId }),
    position: 0,
    resumption,
  };
}
