import type { TurnCharges } from "../../billing/turn-charges.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { SessionAccess } from "../../core/request/session-access.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import type { TurnHosts } from "../agent/turn-hosts.ts";
import type { SessionLog } from "../log/session-log.ts";
import { isUrgent } from "../state/session-machine.ts";
import { type Effect, SYSTEM_USER, userOfTurn } from "../state/session-state.ts";
import type { AgentSlot } from "./agent-slot.ts";
import type { SessionLoop } from "./session-loop.ts";
import type { SessionWorkspace } from "./session-workspace.ts";
import { hasLeft, hasLostAccess } from "./turn-access.ts";
import type { TurnQueue } from "./turn-queue.ts";

export interface EffectRunnerOptions extends Pick<ModuleContext, "storage"> {
  readonly loop: SessionLoop;
  readonly log: SessionLog;
  /** Returns the driver of the current agent. */
  readonly driver: () => SessionDriver;
  readonly slot: AgentSlot;
  readonly charges: TurnCharges;
  readonly hosts: TurnHosts;
  readonly workspace: SessionWorkspace;
  readonly queue: Pick<TurnQueue, "announce">;
  /** The current audience of the session. */
  readonly access: SessionAccess;
  readonly onTitle: (title: string) => void;
  readonly logger: Logger;
}

/** Executes the effects of the state machine of a session. */
export class EffectRunner {
  readonly #options: EffectRunnerOptions;
  #effects: Promise<void> = Promise.resolve();
  /** Ends the waiting for `SessionWorkspace.beforeTurn`. */
  #waiting: AbortController | undefined;
  /** Guidance for a turn whose prompt is not sent yet; null if there is no such turn. */
  #earlyGuidance: string[] | null = null;

  constructor(options: EffectRunnerOptions) {
    this.#options = options;
  }

  /** Executes urgent effects at once, and the others in order, once the events that were appended so far are committed. */
  run(effects: readonly Effect[]): void {
    const { log, hosts, slot } = this.#options;
    slot.update();
    const seq = log.lastSeq;
    const later: Effect[] = [];
    for (const effect of effects) {
      if (effect.kind === "settle") hosts.close(effect.turn.turnId);
      if (isUrgent(effect)) this.#execute(effect);
      else later.push(effect);
    }
    if (later.length > 0) {
      this.#effects = this.#effects.then(async () => {
        await log.whenCommitted(seq);
        for (const effect of later) this.#execute(effect);
      });
    }
  }

  #prompt(turn: AcceptedTurn): void {
    const { loop, workspace } = this.#options;
    const { active } = loop.state;
    if (active?.turn.turnId !== turn.turnId) return;
    this.#waiting = new AbortController();
    const waiting = active.phase === "stopping" ? null : workspace.beforeTurn(turn, this.#waiting.signal);
    if (waiting === null) this.#send(turn);
    else void waiting.then((prepared) => this.#send(prepared));
  }

  /** Sends a turn to the agent, unless the turn was stopped meanwhile. */
  #send(turn: AcceptedTurn): void {
    const { loop, driver, charges } = this.#options;
    const { active } = loop.state;
    if (active?.turn.turnId !== turn.turnId) return;
    if (active.phase === "stopping") {
      loop.dispatch({ kind: "finished", turnId: turn.turnId, outcome: { kind: "cancelled" }, takenGuidance: null });
      driver().reportUnpromptedActivity();
    } else {
      charges.prompted(turn.turnId, turn.startedBy === "agent");
      void driver().prompt(turn);
      for (const content of this.#earlyGuidance ?? []) driver().steer(content);
      this.#earlyGuidance = null;
    }
  }

  /**
   * Reserves credits for a turn that has none, because the agent has started it by itself or the gateway was restarted since it was accepted.
   * Then runs it. If its user has lost access, or no credits can be reserved, the agent is not called, or stopped at once.
   */
  async #promptIfAdmitted(turn: AcceptedTurn): Promise<void> {
    const { storage, loop, log, driver, charges, access, logger } = this.#options;
    const { turnId, startedBy } = turn;
    let rejection: GatewayError | null = null;
    try {
      if (hasLostAccess(turn, access)) throw new GatewayError("FORBIDDEN", "The user has no access to the session any more.");
      if (await hasLeft(storage, log.tenantId, userOfTurn(turn))) {
        throw new GatewayError("FORBIDDEN", "The user is not a member of the tenant any more.");
      }
      await charges.reserve(turn);
    } catch (error) {
      if (error instanceof GatewayError) rejection = error;
      else logger.warn({ error }, "reserving credits failed");
    }
    if (rejection === null) this.#prompt(turn);
    else if (startedBy === "agent") {
      this.#prompt(turn);
      if (loop.state.active?.turn.turnId === turnId) loop.dispatch({ kind: "stop", userId: SYSTEM_USER });
    } else {
      const { code, message } = rejection;
      loop.dispatch({ kind: "finished", turnId, outcome: { kind: "failed", code, message }, takenGuidance: null });
      driver().reportUnpromptedActivity();
    }
  }

  #execute(effect: Effect): void {
    const { loop, driver, slot, charges, queue, access, onTitle } = this.#options;
    switch (effect.kind) {
      case "activate":
        // The start may have been abandoned while its event was being committed.
        if (loop.state.status === "activating" && loop.state.activations === effect.activation) void slot.activate();
        break;
      case "name":
        onTitle(effect.title);
        break;
      case "record":
        queue.announce(effect.turn.turnId, null);
        break;
      case "charge":
        charges.chargeLate(effect.usage, effect.usage.tokens);
        break;
      case "prompt":
        this.#earlyGuidance = [];
        if (charges.has(effect.turn.turnId) && !hasLostAccess(effect.turn, access)) this.#prompt(effect.turn);
        else void this.#promptIfAdmitted(effect.turn);
        break;
      case "make_way":
        driver().finishSoon();
        break;
      case "steer":
        if (this.#earlyGuidance === null) driver().steer(effect.content);
        else this.#earlyGuidance.push(effect.content);
        break;
      case "answer":
        driver().answer(effect.requestId, effect.answer);
        break;
      case "cancel":
        this.#waiting?.abort();
        driver().cancel(effect.turnId, effect.timeoutMs);
        break;
      case "deactivate":
        driver().deactivate();
        break;
      case "kill":
        driver().kill();
        break;
      case "abandon":
        driver().abandon();
        break;
      case "settle":
        if (effect.isWithdrawn) charges.release(effect.turn.turnId);
        break;
    }
  }
}
