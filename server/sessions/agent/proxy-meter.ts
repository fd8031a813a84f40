import type { AgentPricing, ModelUsage, TurnUsage } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import { addReported, MAX_MODELS, type ReportedUsage } from "../../agents/runtime/token-counts.ts";
import { KeyProxyError } from "../../agents/sandbox/keys/proxy-error.ts";
import type { AgentRoute, MeteredRequest, RecordUsage, RequestMeter } from "../../agents/sandbox/keys/request-meter.ts";
import { requestCost, type TurnCost, turnCost } from "../../billing/credits.ts";
import type { CreditNeed } from "../../billing/turn-charges.ts";

/** Time for the gateway to reserve credits, in ms. After it, a request whose input the reserve covers is sent anyway. */
const RESERVE_MS = 1_000;
/** Time after a completed turn in which a request still belongs to it, in ms. Agents ask for the title of their session then. */
const LATE_MS = 30_000;
/** Maximum number of such requests. Further ones start a turn, which users can see and stop. */
const MAX_LATE_REQUESTS = 2;
/** Name for the tokens of unnamed models, and of those beyond `MAX_MODELS`. */
const OTHER_MODELS = "other";
const NO_TOKENS: ReportedUsage = { inputTokens: 0, outputTokens: 0 };
const NO_TURN = "No turn of the session is running to which the request can be charged. Send a prompt first.";
const UNFUNDED = "The tenant's credits or budget do not cover this request to the model.";
const STOPPED = "The turn was stopped, by a user or because its credits have run out.";

export type UsageEvent = Extract<AgentEvent, { type: "usage.updated" }>;

/** The turn to which requests are charged. */
export interface MeteredTurn {
  /** Credits that are known to be reserved, in millionths. */
  readonly covered: number;
  /** Such a turn is free without usage. */
  readonly startedByAgent?: boolean;
  /** See `TurnCharges.cover`. */
  cover(need: CreditNeed): Promise<number>;
  emit(event: UsageEvent): void;
  /** Charges a request that has ended after the turn. Absent if none can follow it. */
  chargeLate?(usage: TurnUsage): void;
}

interface Account {
  readonly turn: MeteredTurn;
  covered: number;
  /** The call of `cover` that has no result yet. */
  covering: Promise<void> | null;
  /** Latest report of the agent. */
  reported: UsageEvent | null;
  /** JSON of the latest event. */
  emitted: string;
  isStopped: boolean;
  isUnfunded: boolean;
}

/** A completed turn that may be followed by late requests. */
interface CompletedTurn {
  readonly turn: MeteredTurn;
  /** Monotonic time, in ms. */
  readonly endedAt: number;
  /** Credits that were reserved for the turn and that it has not used, in millionths. */
  unused: number;
  lateRequests: number;
}

export interface ProxyMeterOptions {
  readonly pricing: () => AgentPricing | undefined;
  /** Asks for a turn, because a request waits. Returns false if none can start. */
  readonly needTurn: () => boolean;
}

/**
 * Charges the requests of the key proxy to the turns of a session. Reserves credits before each request, and reports the counted tokens in
 * place of the agent's own numbers. The first requests after a completed turn are charged to it, and further ones to the next turn.
 */
export class ProxyMeter implements RequestMeter {
  readonly #options: ProxyMeterOptions;
  readonly #running = new Set<MeteredRequest>();
  /** The running requests that belong to a completed turn. */
  readonly #late = new Map<MeteredRequest, MeteredTurn>();
  #account: Account | null = null;
  #completed: CompletedTurn | null = null;
  /** Tokens since the end of the last turn; null if no request has used any. */
  #counted: ReportedUsage | null = null;
  /** Whether those requests include the agent's own. Its reports are then not charged. */
  #hasAgentRequests = false;
  #route: AgentRoute = "unknown";
  #waiting = 0;
  #isClosed = false;
  /** Admits one request at a time, so that each sees the reservations of the others. */
  #queue: Promise<unknown> = Promise.resolve();
  #changed = Promise.withResolvers<void>();

  constructor(options: ProxyMeterOptions) {
    this.#options = options;
  }

  get isIdle(): boolean {
    return this.#running.size - this.#late.size + this.#waiting === 0;
  }

  /** Whether the agent itself has sent a request through the proxy since the last turn ended. */
  get hasAgentRequests(): boolean {
    return this.#hasAgentRequests;
  }

  /** Whether there are requests or tokens that no turn accounts for. */
  get needsTurn(): boolean {
    return this.#account === null && (!this.isIdle || this.#counted !== null);
  }

  begin(turn: MeteredTurn): void {
    this.#account = { turn, covered: turn.covered, covering: null, reported: null, emitted: "", isStopped: false, isUnfunded: false };
    this.#completed = null;
    if (this.#counted !== null) this.#emit();
    this.#change();
  }

  /** Rejects further requests of the running turn. */
  stop(): void {
    if (this.#account !== null) this.#account.isStopped = true;
    this.#change();
  }

  /** Admits requests again after `close`, for another agent. */
  open(): void {
    this.#isClosed = false;
    this.#route = "unknown";
    this.#completed = null;
  }

  setRoute(route: AgentRoute): void {
    this.#route = route;
  }

  /** Reports that the running turn has used no tokens, if it has no usage and its agent uses the proxy. */
  reportUnused(): void {
    const isMetered = this.#route === "proxy" || (this.#route === "unknown" && this.#hasAgentRequests);
    if (!isMetered || this.#counted !== null || this.#account?.reported !== null || this.#account.turn.startedByAgent) return;
    this.#hasAgentRequests = true;
    this.#emit();
  }

  /** Rejects further requests, and cuts off the running ones. Resolves when a turn has their tokens, or if none can start. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const request of this.#running) request.cutOff();
    this.#change();
    while (this.#account === null && this.#counted !== null && this.#options.needTurn()) await this.#changed.promise;
  }

  /** Resolves when no request is open. */
  async whenIdle(): Promise<void> {
    while (!this.isIdle) await this.#changed.promise;
  }

  /** @param keepsRequests whether running requests continue. Otherwise they are cut off. */
  end(keepsRequests: boolean): void {
    if (!keepsRequests) for (const request of this.#running) request.cutOff();
    if (this.#account === null) return;
    const { turn, covered } = this.#account;
    if (keepsRequests && turn.chargeLate !== undefined) {
      for (const request of this.#running) if (!this.#late.has(request)) this.#late.set(request, turn);
      this.#completed = { turn, endedAt: performance.now(), unused: covered - this.#heldCredits(), lateRequests: 0 };
    }
    this.#account = null;
    this.#counted = null;
    this.#hasAgentRequests = [...this.#running].some((request) => request.isOfAgent && !this.#late.has(request));
    this.#change();
  }

  /** Takes a report of the agent. Returns false if the proxy has nothing to change in it, so that the caller emits it. */
  replaces(event: UsageEvent): boolean {
    if (this.#account === null) return false;
    this.#account.reported = event;
    if (!this.#hasAgentRequests && this.#counted === null) return false;
    this.#emit();
    return true;
  }

  admit(request: MeteredRequest): Promise<RecordUsage> {
    this.#waiting++;
    request.abandoned.addEventListener("abort", () => this.#change());
    const admitted = this.#queue
      .then(() => this.#admit(request))
      .finally(() => {
        this.#waiting--;
        this.#change();
      });
    this.#queue = admitted.catch(() => undefined);
    return admitted;
  }

  async #admit(request: MeteredRequest): Promise<RecordUsage> {
    for (;;) {
      request.abandoned.throwIfAborted();
      if (this.#isClosed) throw new KeyProxyError(400, NO_TURN);
      if (this.#admitLate(request)) return this.#start(request);
      const account = this.#account;
      const changed = this.#changed.promise;
      if (account === null ? !this.#options.needTurn() : account.isStopped) {
        throw new KeyProxyError(400, account === null ? NO_TURN : account.isUnfunded ? UNFUNDED : STOPPED);
      }
      const need = this.#needOf(request.expected);
      if (account === null) await changed;
      else if (need.total <= account.covered) return this.#start(request);
      else if (account.covering !== null) {
        // The gateway is unreachable.
        if (need.least <= account.covered) return this.#start(request);
        await Promise.race([account.covering, changed]);
      } else {
        const covering = this.#cover(account, need);
        await Promise.race([need.least <= account.covered ? waitAtMost(covering, RESERVE_MS) : covering, changed]);
        if (changed !== this.#changed.promise) continue;
        if (need.least <= account.covered) return this.#start(request);
        // A request that ends returns what it has not used.
        await changed;
      }
    }
  }

  /** Assigns a request to the turn that has just completed, if the rest of that turn's reservation covers its input. */
  #admitLate(request: MeteredRequest): boolean {
    const completed = this.#completed;
    if (completed === null || completed.lateRequests >= MAX_LATE_REQUESTS || performance.now() - completed.endedAt > LATE_MS) return false;
    const costOf = (usage: TurnUsage) => this.#costOf(usage);
    if (requestCost(costOf, { ...request.expected, outputTokens: 0 }) > Math.max(completed.unused, 0)) return false;
    completed.unused -= requestCost(costOf, request.expected);
    completed.lateRequests++;
    this.#late.set(request, completed.turn);
    return true;
  }

  #costOf(usage: TurnUsage): TurnCost {
    const pricing = this.#options.pricing();
    return pricing === undefined ? { total: 0 } : turnCost(pricing, usage);
  }

  /** Returns what the running turn has used, and what the running requests may cost, in millionths. */
  #heldCredits(): number {
    const costOf = (usage: TurnUsage) => this.#costOf(usage);
    return [...this.#running].reduce((sum, other) => sum + requestCost(costOf, other.expected), costOf(this.#usage()).total);
  }

  #needOf(expected: ModelUsage): CreditNeed {
    const isOnly = this.#running.size === 0;
    const costOf = (usage: TurnUsage) => this.#costOf(usage);
    const held = this.#heldCredits();
    return { total: held + requestCost(costOf, expected), least: held + requestCost(costOf, { ...expected, outputTokens: 0 }), isOnly };
  }

  #cover(account: Account, need: CreditNeed): Promise<void> {
    const covering = account.turn.cover(need).then((covered) => {
      account.covered = covered;
      account.isUnfunded ||= need.isOnly && covered < need.least;
      if (account.isUnfunded && account === this.#account) this.stop();
    });
    account.covering = covering.finally(() => {
      account.covering = null;
    });
    return account.covering;
  }

  #start(request: MeteredRequest): RecordUsage {
    this.#running.add(request);
    this.#hasAgentRequests ||= request.isOfAgent && !this.#late.has(request);
    return (usage) => {
      if (!this.#running.delete(request)) return;
      // If the agent has resumed its work since, the request was the first of that turn.
      const former = this.#account?.turn.startedByAgent ? undefined : this.#late.get(request);
      this.#late.delete(request);
      if (usage.length > 0 && former !== undefined) former.chargeLate?.(usage.reduce(withModel, NO_TOKENS));
      else if (usage.length > 0) {
        this.#hasAgentRequests ||= request.isOfAgent;
        this.#counted = usage.reduce(withModel, this.#counted);
        if (this.#account === null) this.#options.needTurn();
        else this.#emit();
      }
      this.#change();
    };
  }

  /** Returns the usage of the running turn. The agent's cost is shown in any case. */
  #usage(): Omit<UsageEvent, "type"> {
    const { cost, context, inputTokens, outputTokens, cachedInputTokens, cacheWriteTokens, models } = { ...this.#account?.reported };
    const shown = { ...(cost && { cost }), ...(context && { context }) };
    if (this.#hasAgentRequests) return { ...(this.#counted ?? NO_TOKENS), ...shown, meteredByProxy: true };
    // The agent reaches its model in another way, and its programs have used the proxy in addition.
    if (inputTokens === undefined || outputTokens === undefined) return { ...(this.#counted ?? NO_TOKENS), meteredByProxy: false };
    const unnamed = {
      model: OTHER_MODELS,
      inputTokens,
      outputTokens,
      cachedInputTokens: cachedInputTokens ?? 0,
      cacheWriteTokens: cacheWriteTokens ?? 0,
    };
    return { ...((models ?? [unnamed]).reduce(withModel, this.#counted) ?? NO_TOKENS), ...shown, meteredByProxy: false };
  }

  #emit(): void {
    const account = this.#account;
    const event: UsageEvent = { type: "usage.updated", ...this.#usage() };
    const json = JSON.stringify(event);
    if (account === null || account.emitted === json) return;
    account.emitted = json;
    account.turn.emit(event);
  }

  #change(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }
}

/** Adds the tokens of one model. Turns are charged by model, so none may fall off the list. */
function withModel(usage: ReportedUsage | null, { model, ...tokens }: ModelUsage): ReportedUsage {
  const models = usage?.models ?? [];
  const hasRoom = models.length < MAX_MODELS - 1 || models.some((known) => known.model === model);
  return addReported(usage, { ...tokens, models: [{ model: hasRoom ? model : OTHER_MODELS, ...tokens }] });
}
