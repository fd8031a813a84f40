// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Parameters of {@code GET /api/v1/billing/ledger/export}.
 * @param kind Kind of the entries. All by default. See {@link LedgerEntryKind}. Optional.
 * @param sessionId Session of the turns. Optional.
 * @param userId User who ran the turns, or granted the credits. Optional.
 * @param from Time of the first entry. Optional.
 * @param to Time after the last entry. Optional.
 */
public record BillingExportParams(
    String kind,
    String sessionId,
    String userId,
    Instant from,
    Instant to) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private String sessionId;
    private String userId;
    private Instant from;
    private Instant to;

    private Builder() {}

    /** Kind of the entries. All by default. See {@link LedgerEntryKind}. Optional. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Session of the turns. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** User who ran the turns, or granted the credits. Optional. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Time of the first entry. Optional. */
    public Builder from(Instant value) { this.from = value; return this; }
    /** Time after the last entry. Optional. */
    public Builder to(Instant value) { this.to = value; return this; }

    public BillingExportParams build() { return new BillingExportParams(kind, sessionId, userId, from, to); }
  }
}
