import type { NewTurn, UsageUpdated } from "../../../../generated/gateway/types.ts";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import type { Committed } from "../../../../packages/event-log/event-log.ts";
import { payloads } from "../../../../packages/event-log/text-frame.ts";
import { fromMicros, toMicros } from "../../../billing/credits.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { readTurnEnd, readTurnId, type TurnEnd, upToDateQuery, type WorkEnd } from "../../history/history.ts";
import { leavesWork, readContinuations } from "../../history/work-end.ts";
import type { Broadcaster, Subscriber } from "../../log/broadcaster.ts";
import type { SessionRuntime } from "../../runtime/session-runtime.ts";
import { isOpenTurn, stopTurn } from "../../runtime/stop-turns.ts";
import type { SessionCall } from "../../session-call.ts";
import { isWorking } from "../../state/session-state.ts";
import type { TurnsService } from "../turns-service.ts";
import { answerRequests, type CurrentCall, type SelectivePolicy } from "./request-policy.ts";
import { costOf, cutShort, workEnd } from "./turn-outcome.ts";

const OF_INTEREST = /^\{"type":"(?:turn_complete|turn_stopped|turn_error|usage\.updated)"/;
const CHANGE = /^\{"type":"(?:turn_started|permission_requested|question_requested|approval_resolved|question_answered|queue\.updated)"/;

/** Number of the supervised turns with a cost limit that each session has. */
const limitedTurns = new WeakMap<SessionRuntime, number>();

export interface SupervisorParts extends Pick<ModuleContext, "storage"> {
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog">;
  readonly turns: Pick<TurnsService, "acceptTurn">;
}

/** The reactions to a turn until it ends. */
interface Supervision {
  readonly turnId: string;
  /** User in whose name the turn is stopped. */
  readonly userId: string;
  /** Stops the turn. */
  readonly stop: AbortSignal;
  /** Ends the waiting with its reason, and leaves the turn as it is. */
  readonly interrupted: AbortSignal;
  /** Called at first, and after each request of the agent, each answer, each change of the queue and each start of a turn. */
  readonly onChange: () => void;
  /** Receives the credits that the turn has cost so far, whether or not they are charged. */
  readonly onSpent?: ((credits: string) => void) | undefined;
}

type Prompt = Pick<NewTurn, "text" | "attachments" | "writtenBy">;

/** A turn for `runSupervised`. */
interface SupervisedTurn extends Pick<Supervision, "interrupted" | "onSpent">, Partial<Pick<Supervision, "stop">> {
  readonly clientTurnId: string;
  /** Called only if the turn has not been accepted yet. */
  readonly prompt: () => Promise<Prompt>;
  /** Runs before the turn begins, and again in a repeated call. */
  readonly onAccepted?: (turnId: string) => Promise<unknown>;
  /** Checked once after the start, because a stop during the acceptance has found no turn. */
  readonly isStopped?: () => Promise<boolean>;
  /** Undefined if people answer all requests. */
  readonly policy: SelectivePolicy | undefined;
  /** Called before each answer by the policy. */
  readonly currentCall: CurrentCall;
  /** Called after a change of the requests, the queue or the pause, once the policy has given its answers. Open requests then wait for a person. */
  readonly onSettled?: () => void;
  /** Millionths of a credit beyond which the turn is stopped. */
  readonly maxCost: number;
}

/**
 * Runs turns without a client, one at a time, on the owner of their session: those of calls, automations, comparisons and reviews. Each
 * step can be repeated after a restart. It keeps the session in memory until `close`.
 */
export class TurnSupervisor implements Subscriber {
  readonly #parts: SupervisorParts;
  readonly #session: SessionRuntime;
  readonly #ends = new Map<string, TurnEnd>();
  #change = Promise.withResolvers<void>();
  #isDeleted = false;
  #current: Supervision | null = null;
  /** Ends of the turns of the current work, once it has continued beyond its first one. */
  #continued: readonly TurnEnd[] = [];

  constructor(parts: SupervisorParts, session: SessionRuntime) {
    this.#parts = parts;
    this.#session = session;
    parts.broadcaster.joinLog(session.record.id, this);
  }

  close(): void {
    this.#parts.broadcaster.leaveLog(this.#session.record.id, this);
  }

  /** Starts or queues a turn, unless it exists, and returns its ID. @param onAccepted runs before the turn begins */
  async begin(
    call: SessionCall,
    turn: Prompt & Pick<NewTurn, "whenLimited"> & { readonly clientTurnId: string },
    onAccepted?: (turnId: string) => Promise<unknown>,
  ): Promise<string> {
    const message = { type: "run_turn", sessionId: this.#session.record.id, whenBusy: "queue", ...turn } as const;
    const { turnId } = await this.#parts.turns.acceptTurn(message, call);
    try {
      await onAccepted?.(turnId);
    } finally {
      call.replied();
    }
    return turnId;
  }

  /** The turn whose requests and costs belong to the supervised work: the first one, or one in which the agent continues by itself. */
  get turnId(): string | undefined {
    const { active } = this.#session.state;
    return this.#continued.length > 0 && active?.turn.startedBy === "agent" ? active.turn.turnId : this.#current?.turnId;
  }

  /** Returns the real end of the work that a turn starts. @throws GatewayError SESSION_NOT_FOUND */
  async end(supervision: Supervision): Promise<WorkEnd> {
    this.#continued = [];
    const first = await this.#endOfTurn(supervision);
    return leavesWork(first) ? this.#endOfWork(first, supervision) : first;
  }

  async #endOfWork(first: TurnEnd, { userId, stop, interrupted, onChange }: Supervision): Promise<WorkEnd> {
    const session = this.#session;
    this.#continued = [first];
    for (;;) {
      const changed = this.#change.promise;
      // For example after a rewind.
      const hasNoSequel = !isWorking(session.state);
      await session.log.whenCommitted(session.log.lastSeq);
      this.#assertExists();
      const { ends, realEnd } = await readContinuations(await upToDateQuery(this.#parts.storage, session.record.id), first);
      this.#continued = [first, ...ends];
      const work = workEnd(first, ends);
      if (realEnd !== null) return realEnd.type === "turn_complete" || ends.includes(realEnd) ? work : cutShort(work, realEnd);
      if (hasNoSequel) return work;
      interrupted.throwIfAborted();
      onChange();
      const { active, awaited } = session.state;
      const isStopped = stop.aborted;
      // The turn of another prompt is not stopped.
      if (isStopped && active !== null && active.turn.startedBy !== "agent") return cutShort(work);
      if (isStopped && (awaited !== null || active?.phase === "prompted")) await session.turn.stop(userId);
      await untilAborted(changed, isStopped ? interrupted : AbortSignal.any([interrupted, stop])).catch(() => undefined);
    }
  }

  async #endOfTurn(supervision: Supervision): Promise<TurnEnd> {
    const { turnId, userId, stop, interrupted } = supervision;
    const session = this.#session;
    this.#current = supervision;
    supervision.onChange();
    const stored = isOpenTurn(session, turnId)
      ? null
      : await readTurnEnd(await upToDateQuery(this.#parts.storage, session.record.id), turnId);
    if (stored !== null) return stored;
    return this.#nextEnd(turnId, AbortSignal.any([interrupted, stop])).catch(async (error: unknown) => {
      interrupted.throwIfAborted();
      if (error !== stop.reason) throw error;
      await stopTurn(session, turnId, userId);
      return this.#nextEnd(turnId, interrupted);
    });
  }

  deliverEvents({ frames }: Committed): void {
    for (const json of payloads(frames)) {
      if (OF_INTEREST.test(json)) this.#apply(JSON.parse(json) as TurnEnd | UsageUpdated);
      // Not during the delivery, because the callback may append events.
      if (CHANGE.test(json)) queueMicrotask(() => this.#current?.onChange());
    }
  }

  deliverMessage(): void {
    // Only events of the log record how a turn ends.
  }

  flush(): void {
    // Nothing is buffered.
  }

  leave(): void {
    this.#isDeleted = true;
    this.#wake();
  }

  #apply(event: TurnEnd | UsageUpdated): void {
    if (event.type === "usage.updated") {
      const credits = event.creditsSpent ?? event.unchargedCredits;
      if (credits === undefined || event.turnId !== this.turnId) return;
      const earlier = this.#continued.reduce((sum, end) => sum + costOf(end.usage), 0);
      this.#current?.onSpent?.(earlier === 0 ? credits : fromMicros(earlier + toMicros(credits)));
    } else {
      this.#ends.set(event.turnId, event);
      this.#wake();
    }
  }

  async #nextEnd(turnId: string, signal: AbortSignal): Promise<TurnEnd> {
    for (;;) {
      const end = this.#ends.get(turnId);
      if (end !== undefined) return end;
      this.#assertExists();
      signal.throwIfAborted();
      // An end that arrives together with the abort takes precedence.
      await untilAborted(this.#change.promise, signal).catch(() => undefined);
    }
  }

  #assertExists(): void {
    if (this.#isDeleted) throw new GatewayError("SESSION_NOT_FOUND", "The session was deleted.", { sessionId: this.#session.record.id });
  }

  #wake(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }
}

/** Whether a turn with a cost limit is queued, running or paused. An agent without a price must not take it over. */
export function hasLimitedTurn(session: SessionRuntime): boolean {
  return (limitedTurns.get(session) ?? 0) > 0;
}

/** Returns the ID of a turn that was accepted earlier; undefined if there is none. */
export async function findTurn(storage: Storage, { log }: SessionRuntime, clientTurnId: string): Promise<string | undefined> {
  // A session without events has no database yet.
  return log.lastSeq === 0 ? undefined : readTurnId(await upToDateQuery(storage, log.id), clientTurnId);
}

/**
 * Runs one turn for the member of a call to the real end of its work, also across pauses. A repeated call waits for the same turns.
 *
 * @returns as `ends`, the end of each period of work between the pauses
 * @throws GatewayError
 */
export async function runSupervised(
  parts: SupervisorParts,
  call: SessionCall,
  turn: SupervisedTurn,
): Promise<{ end: WorkEnd; ends: readonly WorkEnd[]; isOverspent: boolean }> {
  const { clientTurnId, policy, interrupted, onAccepted } = turn;
  const [overspent, stopped] = [new AbortController(), new AbortController()];
  const supervisor = new TurnSupervisor(parts, call.session);
  const warn = (error: unknown) => call.logger.warn({ sessionId: call.session.record.id, error }, "checking access for a policy failed");
  let [answering, isOver] = [0, false];
  const answer = async (turnId: string) => {
    answering++;
    if (policy) await answerRequests(call.session, turnId, policy, turn.currentCall).catch(warn);
    if (--answering === 0 && !isOver) turn.onSettled?.();
  };
  const countLimited = (change: number) => {
    if (Number.isFinite(turn.maxCost)) limitedTurns.set(call.session, (limitedTurns.get(call.session) ?? 0) + change);
  };
  countLimited(1);
  try {
    const earlier = await findTurn(parts.storage, call.session, clientTurnId);
    interrupted.throwIfAborted();
    if (earlier !== undefined) await onAccepted?.(earlier);
    let turnId = earlier ?? (await supervisor.begin(call, { clientTurnId, ...(await turn.prompt()) }, onAccepted));
    const ends: WorkEnd[] = [];
    let work: WorkEnd | undefined;
    for (;;) {
      const ending = supervisor.end({
        turnId,
        userId: call.membership.userId,
        interrupted,
        stop: AbortSignal.any([overspent.signal, stopped.signal, ...(turn.stop ? [turn.stop] : [])]),
        onSpent(credits) {
          const spent = toMicros(credits) + costOf(work?.usage);
          turn.onSpent?.(fromMicros(spent));
          if (spent > turn.maxCost) overspent.abort();
        },
        onChange: () => void answer(supervisor.turnId ?? turnId),
      });
      const [end] = await Promise.all([ending, turn.isStopped?.().then((isStopped) => isStopped && stopped.abort())]);
      ends.push(end);
      work = work === undefined ? end : workEnd(work, [end]);
      const next = end.type === "turn_error" ? end.pause?.turnId : undefined;
      if (next === undefined) return { end: work, ends, isOverspent: overspent.signal.aborted };
      turnId = next;
      await onAccepted?.(turnId);
    }
  } finally {
    isOver = true;
    countLimited(-1);
    supervisor.close();
  }
}
