import { isDeepStrictEqual } from "node:util";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { workerWith } from "../../core/request/on-worker.ts";
import { type Claimant, NO_SLOT, needsSlot } from "../agent/limit/agent-limit.ts";
import type { SlotUse } from "../agent/limit/slot-plan.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import type { PlacedSession } from "../placement.ts";
import type { SessionRecord } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { isDown } from "../state/agent-steps.ts";
import type { SessionState } from "../state/session-state.ts";
import type { SessionLoop } from "./session-loop.ts";

/** Time for which an agent keeps its slot after it had background work, or was started without a turn, in ms. */
const KEEP_MS = 5000;
/** Time after which an agent that waits for a person, or has only background work, gives way to a waiting one, in ms. */
const UNANSWERED_MS = 30 * 60_000;
const UNANSWERED = {
  code: "AGENT_UNAVAILABLE",
  message: `The agent was stopped for other turns after ${UNANSWERED_MS / 60_000} minutes without an answer. Send a message to continue.`,
} as const;
const UNKNOWN_LABELS = { code: "AGENT_UNAVAILABLE", message: "The worker labels of the session could not be read. Try again." } as const;
const MOVING = { code: "AGENT_UNAVAILABLE", message: "The session needs another worker. Try again." } as const;
const WAITING = "waiting for another agent to finish";

export interface AgentSlotOptions {
  readonly services: Pick<SessionServices, "agentLimit" | "catalogues" | "placement" | "logger" | "now">;
  readonly session: PlacedSession;
  readonly tenantId: string;
  readonly record: SessionRecord;
  readonly loop: SessionLoop;
  /** Returns the driver of the current agent. */
  readonly driver: () => SessionDriver;
}

/** The claim of a session in the `AgentLimit`. A session waits as `activating`, before its driver and the start timeout begin. */
export class AgentSlot implements Claimant {
  readonly tenantId: string;
  since = 0;
  readonly #options: AgentSlotOptions;
  /** State at the last change of the status; null without a claim. */
  #seen: Pick<SessionState, "status" | "activations"> | null = null;
  /** The last report that the start waits. */
  #reported: { readonly activations: number; readonly turnId: string | undefined; readonly output: string } | null = null;
  /** Number of the last activation that has reached the driver. */
  #begun = -1;
  #isWithdrawn = false;
  #keptUntil = 0;
  #hadWork = false;
  #isStopping = false;

  constructor(options: AgentSlotOptions) {
    this.#options = options;
    this.tenantId = options.tenantId;
  }

  get userId(): string {
    return this.#options.loop.state.active?.turn.userId ?? this.#options.record.createdBy;
  }

  get turnId(): string | undefined {
    return this.#options.loop.state.active?.turn.turnId;
  }

  get calledTurns(): readonly string[] | undefined {
    return this.#options.loop.state.active?.calledTurns;
  }

  get kind(): Claimant["kind"] {
    const { attemptOf, metadata } = this.#options.record;
    return attemptOf !== null || "automation" in metadata ? "background" : "person";
  }

  get use(): SlotUse {
    const { status, active } = this.#options.loop.state;
    const now = this.#options.services.now();
    if (this.#isStopping || status === "deactivating" || active?.phase === "stopping") return "ending";
    if (now < this.#keptUntil) return "working";
    if ((status === "waiting" || this.#hadWork) && this.#isOverdue) return "unanswered";
    return status === "ready" ? "idle" : "working";
  }

  get #isOverdue(): boolean {
    return this.#options.services.now() - this.since >= UNANSWERED_MS;
  }

  /** Whether a turn has begun for which no agent was started yet, so that another gateway can continue it. */
  get hasWaitingTurn(): boolean {
    const { status, active, activations } = this.#options.loop.state;
    return status === "activating" && active !== null && this.#begun !== activations;
  }

  /** Whether a turn has reported that it waits. */
  get isBlocked(): boolean {
    return this.hasWaitingTurn && this.#reported?.activations === this.#options.loop.state.activations;
  }

  /** Starts the agent as soon as the session has a worker, and the limit permits. @param hasWaited whether the log records that it waits */
  async activate(hasWaited = false): Promise<void> {
    const { services, session, tenantId, record, loop } = this.#options;
    const { catalogues, agentLimit, placement, logger } = services;
    const { agentType } = record;
    const { activations } = loop.state;
    if (hasWaited) this.#reported = { activations, turnId: undefined, output: "" };
    // If the catalogue cannot be read, the driver reports that.
    const agents = catalogues.operator.entries.has(agentType)
      ? catalogues.operator
      : await catalogues.of(tenantId, agentType).catch(() => null);
    const failure = await placement.review(session).catch((error: unknown) => {
      if (error instanceof GatewayError) return error;
      logger.warn({ tenantId, sessionId: record.id, error }, "reading the labels of a session failed");
      return UNKNOWN_LABELS;
    });
    if (!this.#isCurrent(activations)) return;
    if (failure) return loop.dispatch({ kind: "activation_failed", code: failure.code, message: failure.message });
    if (session.isHeld || this.#isWithdrawn) {
      // Only a turn can wait for another gateway.
      return loop.state.active === null ? loop.dispatch({ kind: "activation_failed", ...MOVING }) : this.blocked();
    }
    if (agents !== null && !needsSlot(agents.entries.get(agentType))) return this.start();
    this.#noteStatus();
    agentLimit.request(this);
  }

  /** Counts the agent of a former gateway. */
  adopt(): void {
    this.#noteStatus();
    this.#options.services.agentLimit.adopt(this);
  }

  /** Records that a former gateway has started the agent. */
  inherit(): void {
    this.#begun = this.#options.loop.state.activations;
  }

  /** Starts no further agent, because the session moves. */
  withdraw(): void {
    this.#isWithdrawn = true;
    if (this.hasWaitingTurn) this.release();
  }

  release(): void {
    this.#seen = null;
    this.#options.services.agentLimit.release(this);
  }

  /** Follows the state of the session. Call it after each step. */
  update(): void {
    const { services, session, loop } = this.#options;
    // In the commit that starts the turn, so that it survives the loss of this gateway from its first moment.
    if (this.hasWaitingTurn && session.isHeld) queueMicrotask(() => this.hasWaitingTurn && this.blocked());
    const seen = this.#seen;
    if (seen === null) return;
    const { status, activations } = loop.state;
    if (isDown(loop.state) || activations !== seen.activations) {
      this.release();
    } else if (status !== seen.status) {
      this.#noteStatus();
      // The request that has started the agent is about to use it.
      if (seen.status === "activating" && status === "ready") this.#keptUntil = this.since + KEEP_MS;
      services.agentLimit.changed();
    }
  }

  start(): void {
    const { session, loop, driver } = this.#options;
    const { activations } = loop.state;
    this.#begun = activations;
    if (this.#reported?.activations !== activations) return void driver().activate();
    loop.dispatch({ kind: "starting", elapsedMs: 0 });
    // As long as the log records that the turn waits, the next owner would run it, too.
    void session.log.whenCommitted(session.log.lastSeq).then(() => (this.#isCurrent(activations) ? driver().activate() : undefined));
  }

  /** Reports what the start waits for, if that has changed. */
  blocked(): void {
    const { services, session, record, loop } = this.#options;
    const { active, activations } = loop.state;
    const labels = services.placement.heldFor(record.id) ?? (this.#isWithdrawn ? [] : undefined);
    const output = labels === undefined ? WAITING : `waiting for a ${workerWith(labels)}`;
    const report = { activations, turnId: active?.turn.turnId, output };
    if (isDeepStrictEqual(report, this.#reported)) return;
    this.#reported = report;
    loop.dispatch({ kind: "starting", elapsedMs: 0, output, isWaiting: true, ...(labels && { workerLabels: [...labels] }) });
    services.placement.watch(session);
  }

  setYielding(isWanted: boolean): void {
    const { loop } = this.#options;
    // An agent that is idle, and that this plan does not stop, continues with its queue.
    const isYielding = isWanted && loop.state.status !== "ready";
    if (!this.#isStopping && isYielding !== loop.state.isYielding) loop.dispatch({ kind: "yield", isYielding });
  }

  expire(): void {
    this.#options.loop.dispatch({ kind: "activation_failed", ...NO_SLOT });
  }

  async stop(): Promise<void> {
    const { services } = this.#options;
    const seen = this.#seen;
    this.#isStopping = true;
    const hasWork = await this.#hasWork();
    this.#isStopping = false;
    if (this.#seen === seen) this.#stopUnless(hasWork);
    this.setYielding(false);
    services.agentLimit.changed();
  }

  /** Stops an agent that has neither a turn nor background work. Returns whether it is down. */
  async stopIfIdle(): Promise<boolean> {
    const { loop } = this.#options;
    if (loop.state.status === "ready" && !(await this.#hasWork())) loop.dispatch({ kind: "idle" });
    while (loop.state.status === "deactivating") await loop.nextStatusChange();
    return isDown(loop.state);
  }

  async #hasWork(): Promise<boolean> {
    return (await waitAtMost(this.#options.driver().hasBackgroundWork(), KEEP_MS).catch(() => true)) ?? true;
  }

  #stopUnless(hasWork: boolean): void {
    const { services, loop } = this.#options;
    // After its work has ended, an agent gets one more interval to report the result.
    // One whose work is first found is kept in any case, so that the next plan prefers an idle one.
    const isKept = this.#hadWork ? !this.#isOverdue : hasWork;
    this.#hadWork = hasWork;
    this.#keptUntil = services.now() + KEEP_MS;
    const { active } = loop.state;
    if (!isKept) loop.dispatch(active === null ? { kind: "idle" } : { kind: "revoke", turnId: active.turn.turnId, ...UNANSWERED });
  }

  #isCurrent(activations: number): boolean {
    const { state } = this.#options.loop;
    return state.status === "activating" && state.activations === activations;
  }

  #noteStatus(): void {
    const { status, activations } = this.#options.loop.state;
    this.#seen = { status, activations };
    this.since = this.#options.services.now();
    this.#keptUntil = 0;
    this.#hadWork = false;
  }
}
