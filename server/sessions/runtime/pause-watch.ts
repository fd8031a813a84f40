import { randomUUID } from "node:crypto";
import type { LimitChoice } from "../../../generated/gateway/types.ts";
import type { TurnOutcome } from "../../agents/runtime/turn-outcome.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { type LimitKey, signInOf } from "../agent/usage-limits.ts";
import type { SessionLog } from "../log/session-log.ts";
import { isUnattended } from "../session-kinds.ts";
import type { SessionRecord } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import type { PauseContext, ReachedLimit } from "../state/pause.ts";
import { MAX_FAILURES, provesAccess } from "../state/pause-steps.ts";
import type { Input } from "../state/session-machine.ts";
import type { ActiveTurn, SessionState } from "../state/session-state.ts";

/** Interval at which a paused session reads the wall clock, in ms. A timer for the whole pause would not count while the machine sleeps. */
const CLOCK_MS = 1000;

export interface PauseWatchOptions {
  readonly services: Pick<SessionServices, "usageLimits" | "now">;
  readonly record: SessionRecord;
  readonly log: SessionLog;
  readonly loop: () => { readonly state: SessionState; dispatch(input: Input): void };
  /** Lets another agent take over in the name of a user. */
  readonly switchAgent: (agentType: string, userId: string) => void;
}

/** Connects the pauses of a session to the clock, the limits of its sign-in, and the standing choices of its users. */
export class PauseWatch implements PauseContext {
  readonly #options: PauseWatchOptions;
  #timer: NodeJS.Timeout | undefined;
  /** Identifies the pause and the agent of the last attempt to switch, which is not repeated if it fails. */
  #switched = "";

  constructor(options: PauseWatchOptions) {
    this.#options = options;
  }

  get agentType(): string {
    return this.#options.record.agentType;
  }

  get reached(): ReachedLimit | undefined {
    return this.#options.services.usageLimits.reached(this.#signIn);
  }

  get #signIn(): LimitKey {
    return signInOf(this.#options.log.tenantId, this.#options.record);
  }

  asks(userId: string): boolean {
    return this.#choiceOf(userId).action === "ask";
  }

  newTurnId(): string {
    return randomUUID();
  }

  /** Records what an input shows about the sign-in. Call it before the step. */
  observe(input: Input, { active }: SessionState): void {
    if (input.kind === "limits") this.#options.services.usageLimits.reported(this.#signIn, input.limits);
    else if (input.kind === "finished" && active?.turn.turnId === input.turnId) this.#ended(active, input.outcome);
  }

  /** Runs the clock while the session is paused. Call it after each step. */
  follow({ pause, closing }: SessionState): void {
    if (pause !== null && closing === null) this.#timer ??= setInterval(() => this.#tick(), CLOCK_MS).unref();
    else this.#stopClock();
  }

  #ended(active: ActiveTurn, outcome: TurnOutcome): void {
    const { usageLimits, now } = this.#options.services;
    if (provesAccess(active, outcome)) usageLimits.accepted(this.#signIn, active.startedAt);
    if (outcome.kind !== "failed" || !outcome.limitsSignIn || outcome.pause?.resetsAt === undefined) return;
    const { limit, resetsAt } = outcome.pause;
    usageLimits.reach(this.#signIn, { ...omitUndefined({ limit }), since: now(), resetsAt: Date.parse(resetsAt) });
  }

  #tick(): void {
    const { log, loop } = this.#options;
    if (log.isClosed) {
      this.#stopClock();
      return;
    }
    loop().dispatch({ kind: "clock" });
    this.#applyChoice(loop().state);
  }

  #stopClock(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #applyChoice({ pause, queue, active, isDraining }: SessionState): void {
    const { services, switchAgent } = this.#options;
    const turn = pause?.turn ?? queue[0];
    if (pause?.shown.reason !== "usageLimit" || turn === undefined || active !== null || isDraining) return;
    const { to } = this.#choiceOf(turn.userId);
    const attempt = `${pause.since} ${to}`;
    if (to === undefined || attempt === this.#switched || (turn.resumption?.failures ?? 0) >= MAX_FAILURES) return;
    // Two agents that name each other would otherwise pass the session back and forth.
    if ((services.usageLimits.reached({ ...this.#signIn, agentType: to })?.resetsAt ?? 0) > services.now()) return;
    this.#switched = attempt;
    switchAgent(to, turn.userId);
  }

  /** Sessions that nobody attends always wait: their agent is part of their definition, and strangers may write their prompts. */
  #choiceOf(userId: string): LimitChoice {
    const { services, record } = this.#options;
    return record.attemptOf !== null || isUnattended(record)
      ? { action: "wait" }
      : services.usageLimits.choice({ ...this.#signIn, userId });
  }
}
