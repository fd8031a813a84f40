import { isDeepStrictEqual } from "node:util";
import type * as rest from "../../generated/gateway/operations.ts";
import type { AgentConfig, AgentPricing, Budget } from "../../generated/gateway/types.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { Call } from "../core/request/call.ts";
import { hashVersion } from "../core/request/etag.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { Listing } from "../core/request/listing.ts";
import type { Membership } from "../core/request/membership.ts";
import { decodeCursor, encodeCursor, offsetInCursor, paginate } from "../core/request/paging.ts";
import { checkPreconditions, versioned } from "../core/request/resource.ts";
import type { Queue } from "../core/util/queues.ts";
import { memberLimits, uncoveredAgents } from "./budget.ts";
import type { BudgetStore, StoredBudget } from "./budget-store.ts";
import { checkBudget } from "./check-budget.ts";
import { grantCredits } from "./grant.ts";
import { LedgerReader } from "./ledger-reader.ts";
import { readUsage } from "./usage-report.ts";

/** The part of `Catalogues` that budgets need. */
interface PricedAgents {
  readonly operator: { pricing(agentType: string): AgentPricing | undefined };
  /** Returns the agents of a tenant, with its prices. */
  of(tenantId: string): Promise<{ readonly entries: ReadonlyMap<string, AgentConfig> }>;
}

/** Calls to modules of higher layers. */
export interface BillingHooks {
  /** Restarts agents after their turns, because their key proxies reserve credits by the price with which they have started. */
  readonly outdateAgents: (agents: { tenantId: string; agentTypes: readonly string[] }) => Promise<void>;
  /** Returns the user IDs of a tenant's members. */
  readonly memberIds: (tenantId: string) => Promise<readonly string[]>;
  readonly isOperator: (membership: Membership) => Promise<boolean>;
}

export interface BillingOptions extends Pick<ModuleContext, "config" | "storage" | "now" | "logger"> {
  readonly budgets: BudgetStore;
  /** Runs changes of the budget of a tenant one after the other. */
  readonly changes: Queue;
  readonly catalogues: PricedAgents;
  readonly hooks: BillingHooks;
}

/** REST endpoints of credits, usage and budgets. */
export class BillingOperations implements rest.BillingOperations<Call> {
  readonly #options: BillingOptions;
  readonly #ledger: LedgerReader;

  constructor(options: BillingOptions) {
    this.#options = options;
    this.#ledger = new LedgerReader(options.storage);
  }

  async balance(_input: rest.BillingBalanceInput, { membership }: Call) {
    const mayGrant = membership.may("billing:write") && (await this.#mayGrant(membership));
    return { status: 200, body: { ...(await this.#ledger.balance(membership.tenantId)), mayGrant } } as const;
  }

  async ledger({ limit, cursor, ...filter }: rest.BillingLedgerInput, { membership: { tenantId } }: Call) {
    const [before = Number.MAX_SAFE_INTEGER] = cursor === undefined ? [] : decodeCursor<[number]>(cursor, ["number"]);
    const found = await this.#ledger.newest(tenantId, filter, before, limit + 1);
    return { status: 200, body: paginate(found, limit, (last) => encodeCursor([last.id])) } as const;
  }

  async export(filter: rest.BillingExportInput, { membership: { tenantId } }: Call): Promise<rest.BillingExportResult> {
    return { status: 200, contentType: "text/csv", body: this.#ledger.exportCsv(tenantId, filter) };
  }

  async usage(
    { limit, cursor, ...query }: rest.BillingUsageInput & { userId?: string },
    { membership: { tenantId, userId: reader } }: Call,
  ) {
    const listing = new Listing(this.#options, tenantId, cursor);
    const offset = offsetInCursor(listing.position);
    const except = await listing.returned();
    const rest = except === null ? { offset } : { offset: 0, except, createdUntil: listing.start };
    const found = await readUsage(this.#options.storage, tenantId, { ...query, reader, ...rest, limit: limit + 1 });
    const items = found.slice(0, limit);
    const keys = items.map(({ key }) => key);
    const nextCursor = found.length > limit ? await listing.cursorAfter([offset + limit], keys, this.#options.now()) : null;
    return { status: 200, body: { items, nextCursor } } as const;
  }

  async ownUsage(input: rest.BillingOwnUsageInput, call: Call) {
    const { tenantId, userId } = call.membership;
    const { status, body } = await this.usage({ ...input, userId }, call);
    const limits = memberLimits((await this.#options.budgets.read(tenantId)).budget, userId);
    return { status, body: { ...body, ...(Object.keys(limits).length > 0 && { limits }) } };
  }

  async grant({ body }: rest.BillingGrantInput, call: Call) {
    const { storage, now } = this.#options;
    const { membership, actor } = call;
    if (!(await this.#mayGrant(membership))) {
      throw new GatewayError("FORBIDDEN", "Only operators of this gateway grant credits, also by `diminuendo operator grant`.");
    }
    const { amount, note } = body;
    const time = now();
    const answer = { status: 201, body: { amount, note, createdAt: new Date(time).toISOString() } } as const;
    const granted = grantCredits({ amount, note, userId: membership.userId }, actor, time);
    await storage.transact({ kind: "registry", tenantId: membership.tenantId }, [...granted, ...call.storeResponse(answer)]);
    return answer;
  }

  async readBudget(_input: rest.BillingReadBudgetInput, { membership: { tenantId } }: Call) {
    return this.#respondWith(tenantId, await this.#options.budgets.read(tenantId));
  }

  async writeBudget({ body, ...preconditions }: rest.BillingWriteBudgetInput, { membership: { tenantId }, actor }: Call) {
    const { budgets, catalogues, hooks } = this.#options;
    return this.#changeBudget(tenantId, async ({ budget: stored, version }) => {
      checkPreconditions(preconditions, version, "budget");
      const budget: Budget = { prices: stored.prices ?? {}, ...body };
      const members = new Set(body.members === undefined ? [] : await hooks.memberIds(tenantId));
      const { entries } = await catalogues.of(tenantId);
      const agents = new Map([...entries.keys()].map((agentType) => [agentType, catalogues.operator.pricing(agentType)]));
      checkBudget(budget, stored, { agents, isMember: (userId) => members.has(userId) });
      const written = await budgets.write(tenantId, budget, actor);
      const agentTypes = [...agents.keys()].filter((one) => !isDeepStrictEqual(stored.prices?.[one], budget.prices?.[one]));
      await hooks.outdateAgents({ tenantId, agentTypes });
      return this.#respondWith(tenantId, written);
    });
  }

  /** Sets the price of a tenant's agent, or removes it. The caller checks the price and the permission, and restarts the agent. */
  setPrice(
    { membership: { tenantId }, actor }: Pick<Call, "membership" | "actor">,
    agentType: string,
    price: AgentPricing | undefined,
  ): Promise<void> {
    return this.#changeBudget(tenantId, async ({ budget }) => {
      const prices = new Map(Object.entries(budget.prices ?? {}));
      if (isDeepStrictEqual(prices.get(agentType), price)) return;
      if (price === undefined) prices.delete(agentType);
      else prices.set(agentType, price);
      await this.#options.budgets.write(tenantId, { ...budget, prices: Object.fromEntries(prices) }, actor);
    });
  }

  /** Whether a member with the permission `billing:write` may grant credits to the tenant. */
  async #mayGrant(membership: Membership): Promise<boolean> {
    const { config, hooks } = this.#options;
    return config.creditGrants === "tenant" || hooks.isOperator(membership);
  }

  #changeBudget<Result>(tenantId: string, change: (stored: StoredBudget) => Promise<Result>): Promise<Result> {
    const { budgets, changes } = this.#options;
    return changes.run(tenantId, async () => {
      // Another gateway may have changed it while this call waited.
      budgets.forget(tenantId);
      return change(await budgets.read(tenantId));
    });
  }

  async #respondWith(tenantId: string, { budget, version }: StoredBudget) {
    const uncovered = uncoveredAgents((await this.#options.catalogues.of(tenantId)).entries);
    if (uncovered.length === 0) return versioned(version, budget);
    return versioned(`${version}.${hashVersion(uncovered)}`, { ...budget, uncoveredAgents: uncovered });
  }
}
