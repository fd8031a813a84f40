import { totalmem } from "node:os";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import { AgentError } from "../../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { type Claim, planSlots, tenantsOverShare } from "./slot-plan.ts";

/** Memory that the default limit leaves to the gateway, and that it assumes for an agent with its commands. */
const GATEWAY_BYTES = 1024 * 2 ** 20;
const AGENT_BYTES = 512 * 2 ** 20;
/** Interval of plans while agents wait, in ms. Some states change by time alone. */
const PLAN_MS = 1000;
/** Time for which an agent waits while no other one gets a slot, in ms. It ends the deadlocks that spare slots do not prevent. */
const MAX_STALL_MS = 3_600_000;
/** Number of slots beyond the limit for turns that other agents wait for: one for each level of a chain of calls. */
const SPARE_SLOTS = 2;

/** Failure of an agent that has got no slot. */
export const NO_SLOT = {
  code: "AGENT_UNAVAILABLE",
  message:
    "The gateway runs its maximum number of agents, and none has finished in time. Try again, or ask an operator to raise MAX_RUNNING_AGENTS.",
} as const;

/** A claim, and the actions that the limit takes on it. */
export interface Claimant extends Claim {
  /** ID of the turn for which the agent is needed. */
  readonly turnId?: string | undefined;
  /** See `ActiveTurn.calledTurns`. */
  readonly calledTurns?: readonly string[] | undefined;
  start(): void;
  /** Called at each plan in which no slot is in sight. */
  blocked?(): void;
  /** Called instead of `start` after `MAX_STALL_MS`. */
  expire?(): void;
  /** Asks the agent to free its slot. Must change `use`. */
  stop?(): void;
  /** Sets whether the agent becomes idle after its turn, even if further ones are queued. */
  setYielding?(isYielding: boolean): void;
}

export interface AgentLimitOptions extends Pick<ModuleContext, "metrics" | "now"> {
  readonly config: Pick<ModuleContext["config"], "maxRunningAgents">;
  /** See `AgentHosts`. */
  readonly hosts: { readonly untakenAgents: number };
}

/** Whether an agent is a program on this machine. Others take little memory, and do not count. */
export function needsSlot(entry: AgentConfig | null | undefined): boolean {
  return entry?.runtime === "acp";
}

/** Returns the number of agents that fit into the memory. Pure. @param cgroupBytes 0 or huge without a limit */
export function defaultAgentLimit(machineBytes: number, cgroupBytes: number): number {
  return Math.max(2, Math.floor((Math.min(machineBytes, cgroupBytes || machineBytes) - GATEWAY_BYTES) / AGENT_BYTES));
}

/** Returns the limit of this gateway. */
export function slotsOf({ maxRunningAgents }: AgentLimitOptions["config"]): number {
  return maxRunningAgents ?? defaultAgentLimit(totalmem(), process.constrainedMemory());
}

/** Use of the slots of a gateway. */
export interface SlotLoad {
  /** Agents that work or wait for a slot. Idle ones give way, and do not count. */
  readonly busy: number;
  /** Busy agents for which no person waits. */
  readonly background: number;
}

/** Limits the agent programs that run on this gateway. `planSlots` has the rules. */
export class AgentLimit {
  readonly #options: AgentLimitOptions;
  readonly #limit: number;
  readonly #running = new Set<Claimant>();
  readonly #waiting = new Set<Claimant>();
  /** Running agents that have a spare slot, with its level from 1. Plans do not count them. */
  readonly #spares = new Map<Claimant, number>();
  /** See `Slots.served`. */
  readonly #served = new Set<string>();
  #lastStartAt = 0;
  #isPlanning = false;
  #isClosed = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: AgentLimitOptions) {
    const { config, metrics } = options;
    this.#options = options;
    this.#limit = slotsOf(config);
    metrics.addGauge("diminuendo_running_agents", "Agent programs that run, including idle ones.", () => this.#running.size);
    metrics.addGauge("diminuendo_waiting_agents", "Agent programs that wait to start because of the limit.", () => this.#waiting.size);
    metrics.addGauge("diminuendo_agent_limit", "Maximum number of running agent programs.", () => this.#limit);
  }

  /** Whether a further agent would neither wait nor displace another one. */
  get hasRoom(): boolean {
    return this.#running.size + this.#waiting.size < this.#limit;
  }

  get load(): SlotLoad {
    const busy = [...this.#running.values().filter(({ use }) => use === "working" || use === "unanswered"), ...this.#waiting];
    return { busy: busy.length + this.#options.hosts.untakenAgents, background: busy.filter(({ kind }) => kind === "background").length };
  }

  /** Queues an agent for a slot. */
  request(claimant: Claimant): void {
    this.#waiting.add(claimant);
    this.changed();
  }

  /** Counts an agent that already runs, also beyond the limit. */
  adopt(claimant: Claimant): void {
    this.#running.add(claimant);
  }

  /** Frees the slot of an agent, or its place in the queue. */
  release(claimant: Claimant): void {
    this.#spares.delete(claimant);
    if (this.#running.delete(claimant) || this.#waiting.delete(claimant)) this.changed();
  }

  /**
   * Waits for a slot for an agent without a session. Returns the function that frees it.
   *
   * @throws AgentError if the signal is aborted before
   */
  async acquire(owner: Pick<Claim, "tenantId" | "userId">, signal: AbortSignal): Promise<() => void> {
    const { promise, resolve: start } = Promise.withResolvers<void>();
    const claimant: Claimant = { ...owner, kind: "check", use: "working", since: this.#options.now(), start };
    this.request(claimant);
    await untilAborted(promise, signal).catch(() => {
      this.release(claimant);
      throw new AgentError(NO_SLOT, { isSafe: true });
    });
    return () => this.release(claimant);
  }

  /** Plans again, after the current step of a session's state machine. */
  changed(): void {
    if (this.#isPlanning || (this.#waiting.size === 0 && this.#timer === undefined)) return;
    this.#isPlanning = true;
    setImmediate(() => this.#plan());
  }

  /** Starts and stops no further agent. */
  close(): void {
    this.#isClosed = true;
  }

  #plan(): void {
    this.#isPlanning = false;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#isClosed) return;
    const now = this.#options.now();
    const { untakenAgents } = this.#options.hosts;
    const running = [...this.#running.difference(this.#spares)];
    const slots = { running, waiting: [...this.#waiting], served: [...this.#served] };
    const { start, stop, blocked } = planSlots({ ...slots, limit: this.#limit - untakenAgents });
    const called = this.#assignSpares(blocked);
    for (const claimant of [...start, ...called]) {
      this.#waiting.delete(claimant);
      this.#running.add(claimant);
      this.#served.delete(claimant.tenantId);
      this.#served.add(claimant.tenantId);
      this.#lastStartAt = now;
      claimant.start();
    }
    // Untaken agents may turn out to need no slot.
    if (untakenAgents === 0) for (const claimant of stop) claimant.stop?.();
    for (const claimant of this.#spares.keys()) if (claimant.use === "idle" || claimant.use === "unanswered") claimant.stop?.();
    const stillBlocked = blocked.filter((claimant) => !called.includes(claimant));
    const overShare = tenantsOverShare([...this.#running], stillBlocked);
    for (const claimant of this.#running) claimant.setYielding?.(overShare.has(claimant.tenantId) || this.#spares.has(claimant));
    for (const claimant of stillBlocked) {
      if (now - Math.max(claimant.since, this.#lastStartAt) < MAX_STALL_MS) claimant.blocked?.();
      else claimant.expire?.();
    }
    if (this.#waiting.size === 0) this.#served.clear();
    if (this.#waiting.size + this.#spares.size > 0) this.#timer = setTimeout(() => this.changed(), PLAN_MS).unref();
  }

  /** Assigns the free spare slots, and returns their claimants. Without them, callers could hold all slots that their turns need. */
  #assignSpares(blocked: readonly Claimant[]): Claimant[] {
    for (const caller of this.#running) {
      const level = (this.#spares.get(caller) ?? 0) + 1;
      if (level > SPARE_SLOTS || [...this.#spares.values()].includes(level)) continue;
      const called = blocked.find(({ tenantId, turnId = "" }) => tenantId === caller.tenantId && caller.calledTurns?.includes(turnId));
      if (called !== undefined) this.#spares.set(called, level);
    }
    return blocked.filter((claimant) => this.#spares.has(claimant));
  }
}
