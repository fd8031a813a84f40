import type { DurableEventBody } from "../../generated/gateway/serializers.ts";
import type { ModelUsage, TurnUsage } from "../../generated/gateway/types.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { fromMicros, isUsed, requestCost, type TurnCost } from "./credits.ts";

/** Share of the reserved credits that a turn may use before it reserves more. */
const USABLE = 0.8;

const NO_TOKENS: TurnUsage = { inputTokens: 0, outputTokens: 0 };

/** A turn and the user who runs it. */
export interface ChargedTurn {
  readonly turnId: string;
  readonly userId: string;
  /** Member against whose limits the turn counts, in place of `userId`. */
  readonly chargedTo?: string;
}

/** Credits that are reserved for a turn. */
export interface ReservedCredits {
  /** Millionths of a credit. */
  readonly amount: number;
  /** False if the turn only counts against limits. Never changes for a turn. */
  readonly isCharged: boolean;
}

/** Credits of a session's turns. Amounts are millionths of a credit. */
export interface TurnCredits {
  /** Amount that a turn reserves at a time. */
  readonly step: number;
  /**
   * Reserves credits for a turn until they reach a total. Idempotent.
   *
   * @param least total that balance and budgets have to cover; defaults to `total`. The rest may make the balance negative, so that no
   * other turn reserves anything until this one has ended
   * @returns null if the agent has no price
   * @throws GatewayError INSUFFICIENT_CREDITS, BUDGET_EXCEEDED
   */
  reserve(turn: ChargedTurn, total: number, least?: number): Promise<ReservedCredits | null>;
  /** Returns the cost of a turn. `usage` is null if the agent reported nothing. */
  cost(usage: TurnUsage | null): TurnCost;
  /** Returns `ReservedCredits.isCharged` of a turn, also after its credits were released. Absent if the agent has no price. */
  isCharged?(turnId: string): Promise<boolean>;
  /** Adds usage to a turn that has been charged. @param usage with its cost, if the agent has a price */
  chargeLate?(turn: ChargedTurn, usage: TurnUsage): Promise<void>;
  /** Releases all credits reserved for a turn that will not run. */
  release(turnId: string): Promise<void>;
}

/** Credits that a turn needs in all before the key proxy sends a request, in millionths. */
export interface CreditNeed {
  /** With the longest answer. */
  readonly total: number;
  /** With the input only. */
  readonly least: number;
  /** Whether no other request of the turn is running, whose end would return credits. */
  readonly isOnly: boolean;
}

interface Account extends ChargedTurn {
  /** Has the price at which the turn was accepted. */
  readonly credits: TurnCredits;
  readonly isCharged: boolean;
  reserved: number;
  /** Usage that the agent reported last; null if there is none. */
  usage: TurnUsage | null;
  spent: number;
  /** Largest increase between two reports: what the next request to the model may cost. */
  largest: number;
  /** Resolves when the current attempt to reserve more is over; null if there is none. */
  reserving: Promise<void> | null;
  /** Whether the agent announces its requests to the model, so that credits are reserved before each of them. */
  isAnnounced: boolean;
  /** Whether the agent has received the turn. */
  isPrompted: boolean;
  /** Whether the agent has called a tool, which proves that its model has answered. */
  hasCalledTool: boolean;
  /** Whether the turn ends because no more credits could be reserved. */
  isUnfunded: boolean;
  startedByAgent: boolean;
}

export interface TurnChargesOptions extends Pick<ModuleContext, "logger"> {
  /** Returns the credits with the agent's current price. */
  readonly credits: () => Promise<TurnCredits>;
  /** Called when no more credits can be reserved for a running turn. */
  readonly onUnfunded: (turnId: string, error: GatewayError) => void;
}

/** Charges the turns of one session: reserves credits while they run, and writes into their last event what they cost. */
export class TurnCharges {
  readonly #options: TurnChargesOptions;
  /** Turns that have not ended; null if their agent has no price. */
  readonly #accounts = new Map<string, Account | null>();

  constructor(options: TurnChargesOptions) {
    this.#options = options;
  }

  /** Whether `reserve` was called for a turn since the session was loaded. */
  has(turnId: string): boolean {
    return this.#accounts.has(turnId);
  }

  /**
   * Reserves credits for a turn that has not started.
   *
   * @throws GatewayError INSUFFICIENT_CREDITS, BUDGET_EXCEEDED
   */
  async reserve(turn: ChargedTurn): Promise<void> {
    const { turnId, chargedTo: userId = turn.userId } = turn;
    const credits = await this.#options.credits();
    const reserved = await credits.reserve({ turnId, userId }, credits.step);
    const initial = { credits, usage: null, spent: 0, largest: 0, reserving: null };
    const flags = { isAnnounced: false, isPrompted: false, hasCalledTool: false, isUnfunded: false, startedByAgent: false };
    this.#accounts.set(
      turnId,
      reserved && { turnId, userId, reserved: reserved.amount, isCharged: reserved.isCharged, ...initial, ...flags },
    );
  }

  /**
   * Continues with a turn that a former gateway has started.
   *
   * @param usage what its agent has reported so far; null if it is nothing
   * @throws GatewayError INSUFFICIENT_CREDITS, BUDGET_EXCEEDED
   */
  async resume(turn: ChargedTurn, usage: TurnUsage | null): Promise<void> {
    await this.reserve(turn);
    const account = this.#accounts.get(turn.turnId);
    if (!account || usage === null) return;
    // The usage of many requests says nothing about what the next one may cost.
    account.spent = account.credits.cost(usage).total;
    this.#use(account, usage);
  }

  /** Adds the cost to the usage of a turn that ended with a former gateway. Reserves nothing. */
  async priced(turnId: string, usage: TurnUsage): Promise<TurnUsage> {
    const credits = await this.#options.credits();
    return credits.isCharged === undefined ? usage : withCost(usage, credits.cost(usage), await credits.isCharged(turnId));
  }

  /** Charges a request to a model to a turn whose end is committed. The price of the turn itself is not charged again. */
  chargeLate(turn: ChargedTurn, usage: TurnUsage): void {
    const charged = this.#options.credits().then(async (credits) => {
      const cost = credits.cost(usage);
      const total = cost.total - credits.cost(NO_TOKENS).total;
      const isCharged = await credits.isCharged?.(turn.turnId);
      await credits.chargeLate?.(turn, isCharged === undefined ? usage : withCost(usage, { ...cost, total }, isCharged));
    });
    charged.catch((error: unknown) => this.#options.logger.warn({ error }, "charging a late request failed"));
  }

  /** Releases the credits of a turn that will not run. */
  release(turnId: string): void {
    const account = this.#accounts.get(turnId);
    this.#accounts.delete(turnId);
    if (account === null) return;
    const { credits, logger } = this.#options;
    const released = account?.credits.release(turnId) ?? credits().then((current) => current.release(turnId));
    released.catch((error: unknown) => logger.warn({ error }, "releasing the credits of a turn failed"));
  }

  /**
   * Resolves when the credits that a turn needs are reserved, or `onUnfunded` was called.
   *
   * @param next what the next request to the model may use
   */
  async whenFunded(turnId: string, next?: ModelUsage): Promise<void> {
    const account = this.#accounts.get(turnId);
    if (!account) return;
    await account.reserving;
    if (next === undefined) return;
    account.isAnnounced = true;
    await this.#unlessRejected(account, () => this.#reserveFor(account, next));
  }

  /**
   * Reserves credits for a request of the key proxy. Calls `onUnfunded` if that is rejected and no other request is running.
   *
   * @returns the credits of the turn that balance and budgets cover, in millionths; 0 if they do not cover `least`
   */
  async cover(turnId: string, { total, least, isOnly }: CreditNeed): Promise<number> {
    const account = this.#accounts.get(turnId);
    if (!account) return account === null ? Number.MAX_SAFE_INTEGER : 0;
    const { credits } = account;
    // A further step spares the next requests this call, and lets the turn continue while the gateway is unreachable.
    for (const covered of account.isUnfunded ? [] : new Set([total + credits.step, total, least])) {
      try {
        // Only a reservation that grows is checked, and the present one may exceed the balance.
        const reserved = await credits.reserve(account, Math.max(total, covered, account.reserved + 1), covered);
        account.reserved = reserved?.amount ?? account.reserved;
        return covered;
      } catch (error) {
        if (!(error instanceof GatewayError)) throw error;
        if (covered !== least || !isOnly || !this.has(turnId)) continue;
        account.isUnfunded = true;
        this.#options.onUnfunded(turnId, error);
      }
    }
    return 0;
  }

  /** Called when the agent receives a turn, or continues one that it has started by itself. */
  prompted(turnId: string, startedByAgent: boolean): void {
    const account = this.#accounts.get(turnId);
    if (account) Object.assign(account, { isPrompted: true, startedByAgent });
  }

  /** Adds the cost to an event about the usage or the end of a turn that has a price. */
  charged(event: DurableEventBody): DurableEventBody {
    if (!("turnId" in event) || event.turnId === undefined) return event;
    const account = this.#accounts.get(event.turnId);
    switch (event.type) {
      case "usage.updated": {
        if (!account) return event;
        const { type, turnId, context, ...usage } = event;
        this.#use(account, usage);
        if (!account.isCharged) return { ...event, unchargedCredits: fromMicros(account.spent) };
        return { ...event, creditsReserved: fromMicros(account.reserved), creditsSpent: fromMicros(account.spent) };
      }
      case "turn_complete":
      case "turn_stopped": {
        const usage = this.settled(event.turnId, event.usage);
        return account ? { ...event, usage } : event;
      }
      case "turn_error": {
        this.#accounts.delete(event.turnId);
        // A member can make a turn fail at will, so it is free only if there is no sign that a model has answered.
        const usage = account?.usage ?? NO_TOKENS;
        return account && (isUsed(usage) || account.hasCalledTool) ? { ...event, usage: this.#final(account, usage) } : event;
      }
      case "tool_call":
        if (account) account.hasCalledTool = true;
        return event;
      default:
        return event;
    }
  }

  /** Closes the account of a turn that has ended. Returns its usage, with the cost if it has a price. */
  settled(turnId: string, usage: TurnUsage): TurnUsage {
    const account = this.#accounts.get(turnId);
    this.#accounts.delete(turnId);
    return account ? this.#final(account, usage) : usage;
  }

  #use(account: Account, usage: TurnUsage): void {
    const { total } = account.credits.cost(usage);
    account.largest = Math.max(account.largest, total - account.spent);
    account.spent = total;
    account.usage = usage;
    if (account.isAnnounced || usage.meteredByProxy) return;
    account.reserving ??= this.#unlessRejected(account, () => this.#reserveMore(account)).finally(() => {
      account.reserving = null;
    });
  }

  /** Reserves more credits if the turn has used most of them, or if another request like the largest so far would exceed them. */
  async #reserveMore(account: Account): Promise<void> {
    const { credits } = account;
    for (;;) {
      const needed = Math.ceil(Math.max(account.spent / USABLE, account.spent + account.largest));
      if (needed <= account.reserved || !this.has(account.turnId)) return;
      const steps = credits.step === 0 ? needed : account.reserved + Math.ceil((needed - account.reserved) / credits.step) * credits.step;
      // The last credits of a tenant may be less than a whole step.
      const reserved = await credits.reserve(account, steps).catch(() => credits.reserve(account, needed));
      if (reserved === null) return;
      account.reserved = reserved.amount;
    }
  }

  /** Reserves what a request may cost. The balance has to cover its input, and as much as the largest request so far. */
  async #reserveFor(account: Account, { model, inputTokens, outputTokens }: ModelUsage): Promise<void> {
    const { credits } = account;
    const costWith = (output: number) => requestCost(credits.cost, { model, inputTokens, outputTokens: output });
    const spent = credits.cost(account.usage ?? NO_TOKENS).total;
    const least = spent + Math.max(costWith(0), account.largest);
    const total = Math.max(least, spent + costWith(outputTokens));
    if (total <= account.reserved) return;
    account.reserved = (await credits.reserve(account, total, least))?.amount ?? account.reserved;
  }

  /** Reserves credits. Calls `onUnfunded` if that is rejected. */
  async #unlessRejected(account: Account, reserve: () => Promise<void>): Promise<void> {
    const { onUnfunded, logger } = this.#options;
    if (account.isUnfunded) return;
    try {
      await reserve();
    } catch (error) {
      if (!(error instanceof GatewayError)) logger.warn({ error }, "reserving more credits for a turn failed");
      else if (this.has(account.turnId)) {
        account.isUnfunded = true;
        onUnfunded(account.turnId, error);
      }
    }
  }

  #final(account: Account, usage: TurnUsage): TurnUsage {
    return withCost(usage, this.#costOf(account), account.isCharged);
  }

  /** A turn that never reached the agent is free, and so is one that the agent has started by itself without reporting any usage. */
  #costOf({ credits, usage, isPrompted, startedByAgent }: Account): TurnCost {
    if (usage === null && (startedByAgent || !isPrompted)) return { total: 0 };
    return credits.cost(usage);
  }
}

function withCost(usage: TurnUsage, { total, models }: TurnCost, isCharged: boolean): TurnUsage {
  const priced = (micros: number) => (isCharged ? { credits: fromMicros(micros) } : { unchargedCredits: fromMicros(micros) });
  if (models === undefined || usage.models === undefined) return { ...usage, ...priced(total) };
  return { ...usage, models: usage.models.map((model, index) => ({ ...model, ...priced(models[index] ?? 0) })), ...priced(total) };
}
