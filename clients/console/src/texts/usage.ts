import type { UsageGroup } from "#sdk";
import type { PriceAmount } from "../../../shared/price-amounts.ts";
import { number } from "../page/format.ts";

type BudgetScope = "tenant" | "eachMember";

/** Texts of the page about usage and credits, which is loaded when it is opened. */
export const usageText = {
  title: "Usage",
  ownTitle: "My usage",
  notOwn: "Your role does not include this page.",
  onlyBilling: "Owners, administrators and billing administrators see this page.",
  available: "Available credits",
  reserved: (credits: string) => `${credits} reserved for turns that run or wait`,
  notCharged: "Turns are not charged, because no credits were granted yet.",
  grant: "Grant credits",
  amount: "Credits",
  amountHint: "For example 250 or 0.5",
  note: "Note",
  optional: "optional",
  period: "Period",
  periods: [
    ["7", "Last 7 days"],
    ["30", "Last 30 days"],
    ["90", "Last 90 days"],
  ] as const,
  byDay: { credits: "Credits by day", tokens: "Tokens by day" },
  chartOf: (name: string, total: string, most: string) =>
    `${name}: ${total} in total, at most ${most} on one day. The table below has all days.`,
  asTable: "Show the days as a table",
  day: "Day (UTC)",
  turns: "Turns",
  tokens: "Tokens",
  cached: (share: number) => `${number(Math.round(share * 100))} % cached`,
  cacheWrites: "Cache writes",
  credits: "Credits",
  uncharged: "Uncharged credits",
  groups: { user: "By person", session: "By session", project: "By project", agent: "By agent", model: "By model" } satisfies Partial<
    Record<UsageGroup, string>
  >,
  nameless: { user: "Started by agents", session: "", project: "No project", agent: "", model: "Not reported" },
  nothing: "No turns in this period.",
  more: "Show all",
  exportLedger: "Export the ledger",
  exporting: "Exporting …",

  budget: "Budget",
  budgetWhy:
    "Turns that would exceed a limit are rejected until the next day or month (UTC). A warning level only notifies. Only agents with a price count. Empty fields set no limit.",
  budgetUncharged: "Limits apply although turns are not charged.",
  who: { tenant: "Everybody together", eachMember: "Each member" } satisfies Record<BudgetScope, string>,
  fields: {
    day: { soft: "Warn at, a day", hard: "Limit a day" },
    month: { soft: "Warn at, a month", hard: "Limit a month" },
  },
  uncovered: (agents: readonly string[], isRejected: boolean) =>
    `The budget does not cover agents without a price: ${agents.join(", ")}. Their turns are ${isRejected ? "rejected" : "not limited"}.`,
  rejectUncovered: "Reject the turns of agents without a price, for members with a limit",
  priceOf: (agentType: string) => `Price of ${agentType}, in credits`,
  amounts: {
    inputTokens: "1,000 input tokens",
    outputTokens: "1,000 output tokens",
    cachedInputTokens: "1,000 cache reads (optional)",
    cacheWriteTokens: "1,000 cache writes (optional)",
    turn: "Each turn (optional)",
    reserve: "Reserved before a turn (optional)",
  } satisfies Record<PriceAmount, string>,
  addMember: "Limits for one member",
  member: "Email address or user ID",
  add: "Add",
  save: "Save the budget",
  saved: "The budget is saved.",
};
