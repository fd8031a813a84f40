// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#billing}. */
public final class BillingService {
  private final Caller caller;

  BillingService(Caller caller) { this.caller = caller; }

  /**
   * Returns the credits of the tenant.
   * <p>{@code GET /api/v1/billing/balance}. Requires {@code billing:read}.
   */
  public CreditBalance balance(CallOption... options) {
    return caller.fetch(CreditBalance.class, new Call("GET", "/api/v1/billing/balance", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Lists the entries of the ledger, newest first.
   * <p>{@code GET /api/v1/billing/ledger}. Requires {@code billing:read}.
   */
  public LedgerPage ledger(BillingLedgerParams params, CallOption... options) {
    return caller.fetch(LedgerPage.class, new Call("GET", "/api/v1/billing/ledger", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("kind", params.kind()).query("sessionId", params.sessionId()).query("userId", params.userId()).query("from", params.from()).query("to", params.to()));
  }

  /**
   * Lists the entries of the ledger, newest first.
   * <p>{@code GET /api/v1/billing/ledger}. Requires {@code billing:read}.
   */
  public LedgerPage ledger(CallOption... options) {
    return caller.fetch(LedgerPage.class, new Call("GET", "/api/v1/billing/ledger", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/billing/ledger}, and loads the pages on demand. */
  public Items<LedgerEntry> ledgerAll(BillingLedgerParams params, CallOption... options) {
    return new Items<>(caller, LedgerEntry.class, () -> new Call("GET", "/api/v1/billing/ledger", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("kind", params.kind()).query("sessionId", params.sessionId()).query("userId", params.userId()).query("from", params.from()).query("to", params.to()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/billing/ledger}, and loads the pages on demand. */
  public Items<LedgerEntry> ledgerAll(CallOption... options) {
    return new Items<>(caller, LedgerEntry.class, () -> new Call("GET", "/api/v1/billing/ledger", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Downloads the ledger as CSV with a header line, oldest entry first. An apostrophe precedes what a spreadsheet would take for a formula.
   * <p>{@code GET /api/v1/billing/ledger/export}. Requires {@code billing:read}.
   */
  public InputStream export(BillingExportParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/billing/ledger/export", Call.Mode.PLAIN, options, 200).query("kind", params.kind()).query("sessionId", params.sessionId()).query("userId", params.userId()).query("from", params.from()).query("to", params.to()));
  }

  /**
   * Downloads the ledger as CSV with a header line, oldest entry first. An apostrophe precedes what a spreadsheet would take for a formula.
   * <p>{@code GET /api/v1/billing/ledger/export}. Requires {@code billing:read}.
   */
  public InputStream export(CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/billing/ledger/export", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns the total usage of turns, also of deleted sessions. Turns that failed or were stopped are included with the tokens
   * that they had used, and with their credits.
   * <p>{@code GET /api/v1/billing/usage}. Requires {@code billing:read}.
   */
  public UsagePage usage(BillingUsageParams params, CallOption... options) {
    return caller.fetch(UsagePage.class, new Call("GET", "/api/v1/billing/usage", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("by", params.by()).query("from", params.from()).query("to", params.to()));
  }

  /**
   * Returns the total usage of turns, also of deleted sessions. Turns that failed or were stopped are included with the tokens
   * that they had used, and with their credits.
   * <p>{@code GET /api/v1/billing/usage}. Requires {@code billing:read}.
   */
  public UsagePage usage(CallOption... options) {
    return caller.fetch(UsagePage.class, new Call("GET", "/api/v1/billing/usage", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/billing/usage}, and loads the pages on demand. */
  public Items<UsageItem> usageAll(BillingUsageParams params, CallOption... options) {
    return new Items<>(caller, UsageItem.class, () -> new Call("GET", "/api/v1/billing/usage", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("by", params.by()).query("from", params.from()).query("to", params.to()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/billing/usage}, and loads the pages on demand. */
  public Items<UsageItem> usageAll(CallOption... options) {
    return new Items<>(caller, UsageItem.class, () -> new Call("GET", "/api/v1/billing/usage", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns the total usage of the caller's turns, like {@code GET /api/v1/billing/usage}. An API key gets that of its owner.
   * <p>{@code GET /api/v1/billing/usage/own}. Requires {@code billing:read_own}.
   */
  public UsagePage ownUsage(BillingOwnUsageParams params, CallOption... options) {
    return caller.fetch(UsagePage.class, new Call("GET", "/api/v1/billing/usage/own", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("by", params.by()).query("from", params.from()).query("to", params.to()));
  }

  /**
   * Returns the total usage of the caller's turns, like {@code GET /api/v1/billing/usage}. An API key gets that of its owner.
   * <p>{@code GET /api/v1/billing/usage/own}. Requires {@code billing:read_own}.
   */
  public UsagePage ownUsage(CallOption... options) {
    return caller.fetch(UsagePage.class, new Call("GET", "/api/v1/billing/usage/own", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/billing/usage/own}, and loads the pages on demand. */
  public Items<UsageItem> ownUsageAll(BillingOwnUsageParams params, CallOption... options) {
    return new Items<>(caller, UsageItem.class, () -> new Call("GET", "/api/v1/billing/usage/own", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("by", params.by()).query("from", params.from()).query("to", params.to()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/billing/usage/own}, and loads the pages on demand. */
  public Items<UsageItem> ownUsageAll(CallOption... options) {
    return new Items<>(caller, UsageItem.class, () -> new Call("GET", "/api/v1/billing/usage/own", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Grants credits to the tenant. From then on its turns are charged. Only operators of the gateway can do this, unless it is configured
   * with {@code CREDIT_GRANTS=tenant}; others get {@code FORBIDDEN}.
   * <p>{@code POST /api/v1/billing/grants}. Requires {@code billing:write}.
   */
  public CreditGrant grant(NewGrant body, CallOption... options) {
    return caller.fetch(CreditGrant.class, new Call("POST", "/api/v1/billing/grants", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns the budget.
   * <p>{@code GET /api/v1/billing/budget}. Requires {@code billing:read}.
   */
  public TenantBudget readBudget(CallOption... options) {
    return caller.fetch(TenantBudget.class, new Call("GET", "/api/v1/billing/budget", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Replaces the budget. It applies at once, also to running turns when they reserve more credits. Fails with {@code INVALID_MESSAGE} if a new
   * or changed limit cannot hold: if no agent has a price, if its period is unknown, or if it is a soft limit above the hard one. Fails
   * with {@code MEMBER_NOT_FOUND} if it is for a user who is not a member. A new or changed price fails with {@code INVALID_MESSAGE} if its agent is
   * unknown or has a price of the operator. Stored limits and prices can always be kept or removed.
   * <p>{@code PUT /api/v1/billing/budget}. Requires {@code billing:write}.
   */
  public TenantBudget writeBudget(Budget body, CallOption... options) {
    return caller.fetch(TenantBudget.class, new Call("PUT", "/api/v1/billing/budget", Call.Mode.KEYED, options, 200).json(body));
  }
}
