import type { Budget, RestClient, SpendingLimits, TenantBudget } from "#sdk";
import { columns } from "../../../../packages/strings/columns.ts";
import { enteredAmount } from "../../../shared/price-amounts.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { formatPrice } from "../../format/agent-list.ts";
import { memberNames, type NameOf } from "../../format/member-names.ts";
import { namesPrice, PRICE_OPTIONS, priceOfOptions } from "../../options/price-options.ts";
import type { Result } from "../../output.ts";

export const COMMANDS = [
  command({
    name: "billing budget",
    about: "show the limits and prices of the tenant, and the agents that the limits do not cover",
    example: "diminuendo billing budget",
    async run({ rest }) {
      const { body } = await rest.billing.readBudget();
      const nameOf = await memberNames(rest, Object.keys(body.members ?? {}));
      const table = columns([["FOR", "DAY", "SOFT", "MONTH", "SOFT"], ...budgetRows(body, nameOf)], process.stdout.columns);
      const prices = Object.entries(body.prices ?? {}).map(([agentType, price]) => [agentType, formatPrice(price)]);
      const priceTable = prices.length === 0 ? [] : [columns([["AGENT", "CREDITS (TOKENS PER 1,000)"], ...prices], process.stdout.columns)];
      return { json: body, text: [table, ...priceTable, ...coverageOf(body)].join("\n\n") };
    },
  }),
  command({
    name: "billing limit",
    about: "limit the credits that turns spend in a day or month",
    example: "diminuendo billing limit day 100 --member jonas@acme.example",
    details:
      "Without CREDITS, removes the limit. A turn that would exceed it fails; a soft limit only notifies. Limits count the turns of agents with a price, also if no credits were granted.",
    arguments: [
      { name: "PERIOD", choices: ["day", "month"] },
      { name: "CREDITS", isOptional: true },
    ],
    options: {
      member: { value: "USER", about: "limit of this member (default: that of the whole tenant)" },
      "each-member": { about: "default limit, which only the same limit of a member replaces" },
      soft: { about: "set the soft limit" },
    },
    async run({ args: [period, credits], options, rest }) {
      const { member: named, "each-member": isForEach } = options;
      if (named !== undefined && isForEach) throw new UsageError("Use either --member or --each-member.");
      // The limits that the member has already are stored under their ID.
      const member = named?.includes("@") ? (await rest.users.readName({ userId: named })).body.userId : named;
      const amount = enteredAmount("CREDITS", credits);
      const change = (limits: SpendingLimits = {}) => changed(limits, period, options.soft ? "soft" : "hard", amount);
      return changeBudget(rest, (body) =>
        member !== undefined
          ? { ...body, members: withMember(body.members, member, change(body.members?.[member])) }
          : isForEach
            ? { ...body, eachMember: change(body.eachMember) }
            : { ...body, tenant: change(body.tenant) },
      );
    },
  }),
  command({
    name: "billing price",
    about: "set the price of an agent in credits, so that budgets cover it",
    example: "diminuendo billing price assistant --input-price 0.3 --output-price 1.5",
    details:
      "Amounts that no option names stay as they are, and an empty value removes one. A first price for tokens needs both input and output. Without any option, removes the price. A price of the operator cannot be changed.",
    arguments: [{ name: "AGENT" }],
    options: PRICE_OPTIONS,
    run: ({ args: [agentType], options, rest }) =>
      changeBudget(
        rest,
        (budget) => {
          const { [agentType]: stored, ...others } = budget.prices ?? {};
          const price = namesPrice(options) ? priceOfOptions(options, stored) : undefined;
          if (price === undefined && stored === undefined) throw new UsageError(`The tenant has set no price for ${agentType}. Give one.`);
          return { ...budget, prices: price === undefined ? others : { ...others, [agentType]: price } };
        },
        agentType,
      ),
  }),
  command({
    name: "billing uncovered",
    about: "reject or allow the turns of agents without a price",
    example: "diminuendo billing uncovered reject",
    details: "Concerns the members to whom any limit applies.",
    arguments: [{ name: "ACTION", choices: ["reject", "allow"] }],
    run: ({ args: [action], rest }) => changeBudget(rest, (budget) => ({ ...budget, rejectUncovered: action === "reject" })),
  }),
];

/** @param agentType the agent whose price changes */
async function changeBudget(
  { billing }: Pick<RestClient, "billing">,
  change: (budget: Budget) => Budget,
  agentType?: string,
): Promise<Result> {
  const { body, etag } = await billing.readBudget();
  const written = await billing.writeBudget({ body: change(body), ...(etag === null ? {} : { ifMatch: etag }) });
  const done =
    agentType === undefined
      ? "Changed the budget."
      : `Price of ${agentType}, in credits (tokens per 1,000): ${priceIn(written.body, agentType)}. Before: ${priceIn(body, agentType)}.`;
  return { json: written.body, note: [done, ...coverageOf(written.body)].join("\n") };
}

function priceIn({ prices }: Budget, agentType: string): string {
  const price = prices?.[agentType];
  return price === undefined ? "none" : formatPrice(price);
}

/** Describes what happens to the turns of agents without a price. Empty if there are none, and none would be rejected. */
function coverageOf({ uncoveredAgents, rejectUncovered }: TenantBudget): string[] {
  const effect = rejectUncovered ? "are rejected for members with a limit" : "are not limited";
  if (uncoveredAgents === undefined) return rejectUncovered ? [`Turns of agents without a price ${effect}.`] : [];
  return [`Not covered: ${uncoveredAgents.join(", ")}. Their turns ${effect}. Set a price with: diminuendo billing price AGENT`];
}

function budgetRows({ tenant, eachMember, members = {} }: Budget, nameOf: NameOf): string[][] {
  const row = (name: string, { day, month }: SpendingLimits = {}) => [
    name,
    ...[day?.hard, day?.soft, month?.hard, month?.soft].map((amount) => amount ?? "-"),
  ];
  const own = Object.entries(members).map(([userId, limits]) => row(nameOf(userId), limits));
  return [row("the tenant", tenant), row("each member", eachMember), ...own];
}

/** Sets the limits of a member. Removes the entry with its last limit. */
function withMember(members: Budget["members"] = {}, userId: string, limits: SpendingLimits): Record<string, SpendingLimits> {
  const { [userId]: _before, ...others } = members;
  const hasLimit = [limits.day, limits.month].some((limit) => (limit?.hard ?? limit?.soft) !== undefined);
  return hasLimit ? { ...members, [userId]: limits } : others;
}

/** Returns the limits with one of them set, or removed if the amount is empty. */
function changed(limits: SpendingLimits, period: "day" | "month", kind: "soft" | "hard", amount: string): SpendingLimits {
  const { [kind]: _before, ...others } = limits[period] ?? {};
  return { ...limits, [period]: amount === "" ? others : { ...others, [kind]: amount } };
}
