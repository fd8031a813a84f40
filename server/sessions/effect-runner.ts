import type { TurnCharges } from "../billing/turn-charges.ts";
import type { Logger } from "../core/observability/logger.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { SessionAccess } from "../core/request/session-access.ts";
import type { AcceptedTurn } from "../core/storage/accepted-turn.ts";
import type { SessionDriver } from "./agent/session-driver.ts";
import type { TurnHosts } from "./agent/turn-hosts.ts";
import { hasLostAccess, userOfTurn } from "./leavers/has-left.ts";
import type { SessionLog } from "./log/session-log.ts";
import type { SessionLoop } from "./session-loop.ts";
import { isUrgent } from "./state/session-machine.ts";
import { type Effect, SYSTEM_USER } from "./state/session-state.ts";

export interface EffectRunnerOptions {
  readonly loop: SessionLoop;
  readonly log: SessionLog;
  readonly driver: SessionDriver;
  readonly charges: TurnCharges;
  readonly hosts: TurnHosts;
  /** Resolves when the agent may get a turn; null if it may at once. */
  readonly beforeTurn: (turn: AcceptedTurn, stop: AbortSignal) => Promise<void> | null;
  /** Whether a user was removed from the tenant. */
  readonly hasLeft: (userId: string) => Promise<boolean>;
  /** The current audience of the session. */
  readonly access: SessionAccess;
  readonly onTitle: (title: string) => void;
  readonly logger: Logger;
}

/** Executes the effects of the state machine of a session. */
export class EffectRunner {
  readonly #loop: SessionLoop;
  readonly #log: SessionLog;
  readonly #driver: SessionDriver;
  readonly #charges: TurnCharges;
  readonly #hosts: TurnHosts;
  readonly #beforeTurn: EffectRunnerOptions["beforeTurn"];
  readonly #hasLeft: EffectRunnerOptions["hasLeft"];
  readonly #access: SessionAccess;
  readonly #onTitle: (title: string) => void;
  readonly #logger: Logger;
  #effects: Promise<void> = Promise.resolve();
  /** Ends the waiting for `beforeTurn`. */
  #waiting: AbortController | undefined;

  constructor(options: EffectRunnerOptions) {
    this.#loop = options.loop;
    this.#log = options.log;
    this.#driver = options.driver;
    this.#charges = options.charges;
    this.#hosts = options.hosts;
    this.#beforeTurn = options.beforeTurn;
    this.#hasLeft = options.hasLeft;
    this.#access = options.access;
    this.#onTitle = options.onTitle;
    this.#logger = options.logger;
  }

  /** Executes urgent effects at once, and the others in order, once the events that were appended so far are committed. */
  run(effects: readonly Effect[]): void {
    const seq = this.#log.lastSeq;
    const later: Effect[] = [];
    for (const effect of effects) {
      if (effect.kind === "settle") this.#hosts.close(effect.turn.turnId);
      if (isUrgent(effect)) this.#execute(effect);
      else later.push(effect);
    }
    if (later.length > 0) {
      this.#effects = this.#effects.then(async () => {
        await this.#log.whenCommitted(seq);
        for (const effect of later) this.#execute(effect);
      });
    }
  }

  #prompt(turn: AcceptedTurn): void {
    const { active } = this.#loop.state;
    if (active?.turn.turnId !== turn.turnId) return;
    this.#waiting = new AbortController();
    const waiting = active.phase === "stopping" ? null : this.#beforeTurn(turn, this.#waiting.signal);
    if (waiting === null) this.#send(turn);
    else void waiting.then(() => this.#send(turn));
  }

  /** Sends a turn to the agent, unless the turn was stopped meanwhile. */
  #send(turn: AcceptedTurn): void {
    const { active } = this.#loop.state;
    if (active?.turn.turnId !== turn.turnId) return;
    if (active.phase === "stopping") {
      this.#loop.dispatch({ kind: "finished", turnId: turn.turnId, outcome: { kind: "cancelled" } });
      this.#driver.reportUnpromptedActivity();
    } else {
      this.#charges.prompted(turn.turnId, turn.startedBy === "agent");
      void this.#driver.prompt(turn);
    }
  }

  /**
   * Reserves credits for a turn that has none, because the agent has started it by itself or the gateway was restarted since it was accepted.
   * Then runs it. If its user has lost access, or no credits can be reserved, the agent is not called, or stopped at once.
   */
  async #promptIfAdmitted(turn: AcceptedTurn): Promise<void> {
    const { turnId, startedBy } = turn;
    let rejection: GatewayError | null = null;
    try {
      if (hasLostAccess(turn, this.#access)) throw new GatewayError("FORBIDDEN", "The user has no access to the session any more.");
      if (await this.#hasLeft(userOfTurn(turn))) throw new GatewayError("FORBIDDEN", "The user is not a member of the tenant any more.");
      await this.#charges.reserve(turn);
    } catch (error) {
      if (error instanceof GatewayError) rejection = error;
      else this.#logger.warn({ error }, "reserving credits failed");
    }
    if (rejection === null) this.#prompt(turn);
    else if (startedBy === "agent") {
      this.#prompt(turn);
      if (this.#loop.state.active?.turn.turnId === turnId) this.#loop.dispatch({ kind: "stop", userId: SYSTEM_USER });
    } else {
      const { code, message } = rejection;
      this.#loop.dispatch({ kind: "finished", turnId, outcome: { kind: "failed", code, message } });
      this.#driver.reportUnpromptedActivity();
    }
  }

  #execute(effect: Effect): void {
    switch (effect.kind) {
      case "activate":
        // The start may have been abandoned while its event was being committed.
        if (this.#loop.state.status === "activating" && this.#loop.state.activations === effect.activation) void this.#driver.activate();
        break;
      case "name":
        this.#onTitle(effect.title);
        break;
      case "prompt":
        if (this.#charges.has(effect.turn.turnId) && !hasLostAccess(effect.turn, this.#access)) this.#prompt(effect.turn);
        else void this.#promptIfAdmitted(effect.turn);
        break;
      case "make_way":
        this.#driver.finishSoon();
        break;
      case "steer":
        this.#driver.steer(effect.content);
        break;
      case "answer":
        this.#driver.answer(effect.requestId, effect.answer);
        break;
      case "cancel":
        this.#waiting?.abort();
        this.#driver.cancel(effect.turnId, effect.timeoutMs);
        break;
      case "deactivate":
        this.#driver.deactivate();
        break;
      case "kill":
        this.#driver.kill();
        break;
      case "abandon":
        this.#driver.abandon();
        break;
      case "settle":
        if (effect.isWithdrawn) this.#charges.release(effect.turn.turnId);
        break;
    }
  }
}
