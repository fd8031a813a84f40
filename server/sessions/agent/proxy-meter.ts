import type { AgentPricing, ModelUsage, TurnUsage } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import { addReported, MAX_MODELS, type ReportedUsage } from "../../agents/runtime/token-counts.ts";
import { KeyProxyError } from "../../agents/sandbox/keys/proxy-error.ts";
import type { AgentRoute, MeteredRequest, RecordUsage, RequestMeter } from "../../agents/sandbox/keys/request-meter.ts";
import { requestCost, turnCost } from "../../billing/credits.ts";
import type { CreditNeed } from "../../billing/turn-charges.ts";

/** Time for the gateway to reserve credits, in ms. After it, a request whose input the reserve covers is sent anyway. */
const RESERVE_MS = 1_000;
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

export interface ProxyMeterOptions {
  readonly pricing: () => AgentPricing | undefined;
  /** Asks for a turn, because a request waits. Returns false if none can start. */
  readonly needTurn: () => boolean;
}

/**
 * Charges the requests of the key proxy to the turns of a session. Reserves credits before each request, and reports the counted tokens in
 * place of the agent's own numbers. Requests between turns are charged to the next one.
 */
export class ProxyMeter implements RequestMeter {
  readonly #options: ProxyMeterOptions;
  readonly #running = new Set<MeteredRequest>();
  #account: Account | null = null;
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
    return this.#running.size + this.#waiting === 0;
  }

  /** Whether the agent has sent a request of its own through the proxy since the last turn ended. */
  get hasAgentRequests(): boolean {
    return this.#hasAgentRequests;
  }

  /** Whether there are requests or tokens that no turn accounts for. */
  get needsTurn(): boolean {
    return this.#account === null && (!this.isIdle || this.#counted !== null);
  }

  begin(turn: MeteredTurn): void {
    this.#account = { turn, covered: turn.covered, covering: null, reported: null, emitted: "", isStopped: false, isUnfunded: false };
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

  /** @param keepsRequests whether running requests continue, for the next turn. Otherwise they are cut off, and charged to this one. */
  end(keepsRequests: boolean): void {
    if (!keepsRequests) for (const request of this.#running) request.cutOff();
    if (this.#account === null) return;
    this.#account = null;
    this.#counted = null;
    this.#hasAgentRequests = [...this.#running].some(({ isOfAgent }) => isOfAgent);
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
      const account = this.#account;
      const changed = this.#changed.promise;
      if (account === null ? !this.#options.needTurn() : account.isStopped) {
        throw new KeyProxyError(400, account === null ? NO_TURN : account.isUnfunded ? UNFUNDED : STOPPED);
      }
      const need = this.#needOf(request.expected);
      if (account === null) await changed;
      else if (need.total <= account.covered) return this.#start(request);
      else if (account.covering !== null) {
        // The gateway is away.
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

  #needOf(expected: ModelUsage): CreditNeed {
    const pricing = this.#options.pricing();
    const isOnly = this.#running.size === 0;
    if (pricing === undefined) return { total: 0, least: 0, isOnly };
    const costOf = (usage: TurnUsage) => turnCost(pricing, usage);
    const held = [...this.#running].reduce((sum, other) => sum + requestCost(costOf, other.expected), costOf(this.#usage()).total);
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
    this.#hasAgentRequests ||= request.isOfAgent;
    return (usage) => {
      if (!this.#running.delete(request)) return;
      if (usage.length > 0) {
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
