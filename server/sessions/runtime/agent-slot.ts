import { waitAtMost } from "../../../packages/async/timeout.ts";
import { type Claimant, NO_SLOT, needsSlot } from "../agent/limit/agent-limit.ts";
import type { SlotUse } from "../agent/limit/slot-plan.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import type { SessionRecord } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { isDown } from "../state/agent-steps.ts";
import type { SessionState } from "../state/session-state.ts";
import type { SessionLoop } from "./session-loop.ts";

/** Time for which an agent keeps its slot after it had background work, or was started without a turn, in ms. */
const KEEP_MS = 5000;
/** Time after which an agent that waits for a person gives way to a waiting one, in ms. */
const UNANSWERED_MS = 30 * 60_000;
const UNANSWERED = {
  code: "AGENT_UNAVAILABLE",
  message: `The agent was stopped for other turns after ${UNANSWERED_MS / 60_000} minutes without an answer. Send a message to continue.`,
} as const;
const WAITING = "waiting for another agent to finish";

export interface AgentSlotOptions {
  readonly services: Pick<SessionServices, "agentLimit" | "catalogues" | "now">;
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
  /** Turn for which the waiting was reported; undefined for none, null before any report. */
  #reportedTurnId: string | undefined | null = null;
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

  get kind(): Claimant["kind"] {
    const { attemptOf, metadata } = this.#options.record;
    return attemptOf !== null || "automation" in metadata ? "background" : "person";
  }

  get use(): SlotUse {
    const { status, active } = this.#options.loop.state;
    const now = this.#options.services.now();
    if (this.#isStopping || status === "deactivating" || active?.phase === "stopping") return "ending";
    if (now < this.#keptUntil) return "working";
    if (status === "waiting" && now - this.since >= UNANSWERED_MS) return "unanswered";
    return status === "ready" ? "idle" : "working";
  }

  /** Starts the agent as soon as the limit permits. */
  async activate(): Promise<void> {
    const { services, tenantId, record, loop, driver } = this.#options;
    const { catalogues, agentLimit } = services;
    const { agentType } = record;
    const { activations } = loop.state;
    // If the catalogue cannot be read, the driver reports that.
    const agents = catalogues.operator.entries.has(agentType)
      ? catalogues.operator
      : await catalogues.of(tenantId, agentType).catch(() => null);
    if (loop.state.status !== "activating" || loop.state.activations !== activations) return;
    if (agents !== null && !needsSlot(agents.entries.get(agentType))) return driver().activate();
    this.#reportedTurnId = null;
    this.#noteStatus();
    agentLimit.request(this);
  }

  /** Counts the agent of a former gateway. */
  adopt(): void {
    this.#noteStatus();
    this.#options.services.agentLimit.adopt(this);
  }

  release(): void {
    this.#seen = null;
    this.#options.services.agentLimit.release(this);
  }

  /** Follows the state of the session. Call it after each step. */
  update(): void {
    const { services, loop } = this.#options;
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
    const { loop, driver } = this.#options;
    if (this.#reportedTurnId !== null) loop.dispatch({ kind: "starting", elapsedMs: 0 });
    void driver().activate();
  }

  blocked(): void {
    const { loop } = this.#options;
    const turnId = loop.state.active?.turn.turnId;
    if (turnId === this.#reportedTurnId) return;
    this.#reportedTurnId = turnId;
    loop.dispatch({ kind: "starting", elapsedMs: 0, output: WAITING, isWaiting: true });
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
    const isKept = hasWork || this.#hadWork;
    this.#hadWork = hasWork;
    this.#keptUntil = services.now() + KEEP_MS;
    const { active } = loop.state;
    if (!isKept) loop.dispatch(active === null ? { kind: "idle" } : { kind: "revoke", turnId: active.turn.turnId, ...UNANSWERED });
  }

  #noteStatus(): void {
    const { status, activations } = this.#options.loop.state;
    this.#seen = { status, activations };
    this.since = this.#options.services.now();
    this.#keptUntil = 0;
    this.#hadWork = false;
  }
}
