using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Billing", #{ description: "Credits, budgets, and the usage of turns." })
namespace Diminuendo;

/** Positive amount of credits, exact to a millionth. */
@pattern("^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$")
scalar CreditAmount extends string;

/** Day in UTC, for example `2026-12-24`. */
@pattern("^\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])$")
scalar Day extends string;

/**
 * Credits of a tenant.
 *
 * Turns from before the first grant are never charged, even if they are still running or queued. A turn that cannot reserve more credits
 * ends. However a turn ends, it is charged for what it has used. The short request that names a session is free.
 *
 * A model agent reserves what each request may cost. It counts the input at 4 bytes a token, at the price of a cache write if that is
 * higher, and an answer of `outputTokens`, or else of 4,000 tokens. If the balance covers only the input, one turn may use the last
 * credits. The balance can thus become negative by the cost of one request, or by more if answers are longer than what was reserved. Set
 * `outputTokens` to prevent the latter. With an unmetered agent program, it can become negative by the cost of all running requests.
 *
 * The key proxy reserves credits as a model agent does, also for the requests of an agent's commands:
 *
 * - Parallel requests wait if the credits do not cover all of them. While the gateway restarts, a turn continues as far as its reserved
 *   credits cover.
 * - Requests are not counted if they are open when the agent host is killed or loses its session to another gateway. The agent's `cost` is
 *   charged only if tokens have no price.
 * - A turn without an answered request costs no tokens, unless the agent reports usage. It costs `unreported` if the agent uses a sign-in,
 *   or if it has sent no request and is not Claude Code, Codex or Gemini CLI, because it may have reached its model in another way.
 * - Agents ask for the title of a session late. A request that outlasts a completed turn is therefore charged to that turn. So are two
 *   further ones within 30 seconds, if the turn's unused reservation would have covered their input. They appear in the ledger and the
 *   usage tables, but not in the turn's `usage`, and can make the balance negative.
 * - Any other request between turns starts a turn of the agent, which is charged. After a stop or a failure, requests are rejected until
 *   the next prompt.
 * - The test of an agent is charged to the member who runs it. It appears in the ledger, but not in the usage tables.
 */
model CreditBalance {
  /** Credits that new turns can reserve. Negative if a turn has used more than was left. */
  available: Decimal;

  /** Credits reserved for turns that have not ended. */
  reserved: Decimal;

  /** Whether turns are charged. False until the tenant is granted credits. */
  charged: boolean;

  /** Whether the caller may grant credits. */
  mayGrant: boolean;
}

/** Kind of a ledger entry. */
union LedgerEntryKind {
  /** Credits were added. */
  "grant",

  /** Credits were reserved for a turn. */
  "reservation",

  /** Reserved credits that were not used were returned. */
  "release",

  /** A turn was charged. */
  "spending",
}

/** An entry of the ledger. The balance is the sum of all entries. */
model LedgerEntry {
  /** Number of the entry. */
  id: Seq;

  kind: LedgerEntryKind;

  /** Credits; negative if they were taken from the balance. */
  amount: Decimal;

  /** Session of the turn. */
  sessionId?: SessionId;

  /** Turn that the entry belongs to. */
  turnId?: TurnId;

  /** User who ran the turn, or who granted the credits. Absent if unknown. */
  userId?: UserId;

  /** Note of a grant. */
  @maxLength(500)
  note?: string;

  /** Time of the entry. */
  createdAt: Instant;
}

/** A page of the ledger, newest entry first. */
model LedgerPage is Page<LedgerEntry>;

/** Conditions that ledger entries have to meet. */
model LedgerFilter {
  /** Kind of the entries. All by default. */
  @query kind?: LedgerEntryKind;

  /** Session of the turns. */
  @query sessionId?: SessionId;

  /** User who ran the turns, or granted the credits. */
  @query userId?: UserId;

  /** Time of the first entry. */
  @query from?: Rfc3339Time;

  /** Time after the last entry. */
  @query to?: Rfc3339Time;
}

/** Request body for granting credits. */
model NewGrant {
  amount: CreditAmount;

  /** Reason of the grant, for example the number of an invoice. */
  @maxLength(500)
  note?: string = "";
}

/** Credits that were granted. */
model CreditGrant {
  amount: CreditAmount;

  /** Reason of the grant. Empty if none was given. */
  @maxLength(500)
  note: string;

  /** Time of the grant. */
  createdAt: Instant;
}

/** Dimension by which usage is summed up. */
union UsageGroup {
  "day",
  "session",
  "user",
  "project",
  "agent",
  "model",
}

/** Grouping and period of a report of usage. */
model UsageFilter {
  /** Dimension of the groups. */
  @query by?: UsageGroup = "day";

  /** First day. */
  @query from?: Day;

  /** Last day. */
  @query to?: Day;
}

/**
 * Usage of all turns in a group.
 *
 * The key proxy and model agents count tokens by these rules:
 *
 * - A complete response counts as reported. Anthropic's compactions, advisors and attempts before a fallback are added, each at the price
 *   of its model.
 * - An HTTP error counts nothing. A failure inside a stream, before any output, counts only the tokens that it reports.
 * - A request that Anthropic declines before any output counts nothing in the categories `cyber`, `cryptanalysis` and `general_harms`, or
 *   without a category. Otherwise it counts as reported.
 * - A response that is stopped, is cut off, fails after output has begun or has no usage counts as reported, plus an estimate of the rest
 *   at 4 bytes a token.
 *
 * Without the key proxy, these figures are inexact:
 *
 * - An agent reports its cost as a total for the session, and a turn costs the increase. If a restarted agent counts from zero and its
 *   first report exceeds the stored total, that turn is undercharged.
 * - For a sub-agent of Codex, output counts as input, and the previous request as cached.
 * - Claude Code reports the tokens of its sub-agents only by model. Prices include them, except in the first turn after it has reopened a
 *   session.
 */
model UsageItem {
  /**
   * Value that the turns have in common: a day in UTC, the ID of a session, user or project, an agent type, or the name of a model.
   * Empty for turns without a project, of an unknown model, or that an agent started by itself.
   */
  key: string;

  /** Current name of the session, or address of the user. Absent if there is none. */
  name?: string;

  /** Number of turns that ended, without those that were stopped or failed before they used anything. By model, a turn counts for each model that it used. */
  turns: Count;

  /** Input tokens, including cached ones. */
  inputTokens: Count;

  /** Number of the input tokens that were read from a cache. */
  cachedInputTokens: Count;

  /** Number of the input tokens that were written to a cache. Absent if it is 0. */
  cacheWriteTokens?: Count;

  /** Output tokens. */
  outputTokens: Count;

  /** Credits that the turns were charged. */
  credits: Decimal;

  /** Price of the turns that were not charged because the tenant was never granted credits. Absent if it is 0. */
  unchargedCredits?: Decimal;
}

/** A page of usage: days in their order, everything else by credits, charged or not, then by tokens, the most first. */
model UsagePage is Page<UsageItem> {
  /** Limits of the caller as a member. Only their own usage has them, and only if there are any. */
  limits?: SpendingLimits;
}

/** Limits for the credits that turns spend or have reserved in a day or month (UTC). A turn belongs to the day on which it was accepted. */
model SpendingLimit {
  /** Amount above which the journal gets an entry `budget.exceeded`, once in each day or month. */
  soft?: CreditAmount;

  /** Amount that is not exceeded: turns that would exceed it fail with `BUDGET_EXCEEDED`. */
  hard?: CreditAmount;
}

/** Limits by day and month. */
model SpendingLimits {
  day?: SpendingLimit;
  month?: SpendingLimit;
}

/** Budget of a tenant. It applies to the turns of agents that have a price, whether or not they are charged. */
model Budget {
  /** Limits for the tenant as a whole. */
  tenant?: SpendingLimits;

  /** Default limits of each member. */
  eachMember?: SpendingLimits;

  /** Limits for certain members, by user ID. Each amount replaces only the same amount of `eachMember`. At most `memberLimits`. */
  members?: Record<SpendingLimits>;

  /**
   * Prices that the tenant sets, by agent type, for agents to which the operator has given none. Amounts are not negative, and have at most
   * 9 digits before the point and 6 after it. A request without this field keeps the stored prices; `{}` removes them.
   */
  prices?: Record<AgentPricing>;

  /**
   * Whether the turns of uncovered agents fail with `BUDGET_EXCEEDED` for members to whom any limit applies. False if it is absent, also in
   * a request.
   */
  rejectUncovered?: boolean;
}

/**
 * A budget, with the agents that it does not cover.
 *
 * A price applies from the next turn that is accepted, and running agents are restarted after their turns. A price of 0 marks an agent as
 * free. A model has one price for each kind of token, so the gateway adds no surcharges for a tier, a region, a long context, audio, a
 * longer-lived cache or the provider's tools.
 *
 * A turn that an agent starts by itself counts for the member who sent the last
 * prompt. A soft limit notifies the owners, or the member whose limit it is, once in each period. A hard limit notifies the owners.
 * With `rejectUncovered`, tests of agents and the demonstrations still run. An automation's agent that has finished when its run exceeds
 * a cost limit keeps its result.
 */
model TenantBudget {
  ...Budget;

  /** Agents whose turns count against no limit, because they have no price. Demonstrations are not listed. Absent if there are none. */
  uncoveredAgents?: AgentType[];
}

/** Data of the journal's entries about credits. */
@journalEntries
model BillingEntries {
  /** Credits were granted. The subject is `billing/balance`. */
  `credits.granted`: {
    amount: Decimal;
  };

  /** The budget was changed. The subject is `billing/budget`. */
  `budget.changed`: {};

  /** A soft limit was exceeded. The subject is `billing/budget`, or `members/{userId}` for the limit of a member. */
  `budget.exceeded`: {
    /** Period of the limit. */
    period: "day" | "month";
  };

  /** A hard limit has rejected a turn. The subject is that of `budget.exceeded`. A gateway does not record further rejections in the period. */
  `budget.reached`: {
    /** Period of the limit. */
    period: "day" | "month";
  };
}

@route("/api/v1/billing")
@tag("Billing")
interface Billing {
  /** Returns the credits of the tenant. */
  @get
  @route("/balance")
  @permission(Permission.billingRead)
  balance(): {
    @body body: CreditBalance;
  } | Problem;

  /** Lists the entries of the ledger, newest first. */
  @summary("Lists the ledger")
  @get
  @route("/ledger")
  @permission(Permission.billingRead)
  ledger(...PageRequest, ...LedgerFilter): LedgerPage | Problem;

  /** Downloads the ledger as CSV with a header line, oldest entry first. An apostrophe precedes what a spreadsheet would take for a formula. */
  @summary("Downloads the ledger")
  @get
  @route("/ledger/export")
  @expensive
  @permission(Permission.billingRead)
  export(...LedgerFilter): Stream<"text/csv"> | Problem;

  /**
   * Returns the total usage of turns, also of deleted sessions. Turns that failed or were stopped are included with the tokens
   * that they had used, and with their credits.
   */
  @summary("Returns the total usage of turns")
  @get
  @route("/usage")
  @permission(Permission.billingRead)
  usage(...PageRequest, ...UsageFilter): UsagePage | Problem;

  /** Returns the total usage of the caller's turns, like `GET /api/v1/billing/usage`. An API key gets that of its owner. */
  @summary("Returns the caller's total usage")
  @get
  @route("/usage/own")
  @permission(Permission.billingReadOwn)
  ownUsage(...PageRequest, ...UsageFilter): UsagePage | Problem;

  /**
   * Grants credits to the tenant. From then on its turns are charged. Only operators of the gateway can do this, unless it is configured
   * with `CREDIT_GRANTS=tenant`; others get `FORBIDDEN`.
   */
  @post
  @route("/grants")
  @permission(Permission.billingWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFLICT)
  grant(...IdempotentRequest, @body body: NewGrant): {
    @statusCode _: 201;

    @body body: CreditGrant;
  } | Problem;

  /** Returns the budget. */
  @get
  @route("/budget")
  @permission(Permission.billingRead)
  readBudget(): Versioned<TenantBudget> | NotModified | Problem;

  /**
   * Replaces the budget. It applies at once, also to running turns when they reserve more credits. Fails with `INVALID_MESSAGE` if a new
   * or changed limit cannot hold: if no agent has a price, if its period is unknown, or if it is a soft limit above the hard one. Fails
   * with `MEMBER_NOT_FOUND` if it is for a user who is not a member. A new or changed price fails with `INVALID_MESSAGE` if its agent is
   * unknown or has a price of the operator. Stored limits and prices can always be kept or removed.
   */
  @put
  @route("/budget")
  @permission(Permission.billingWrite)
  @namesMembers("members")
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.MEMBER_NOT_FOUND
  )
  writeBudget(...VersionedRequest, ...IdempotentRequest, @body body: Budget): Versioned<TenantBudget> | Problem;
}
