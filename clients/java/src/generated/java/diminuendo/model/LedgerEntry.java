// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An entry of the ledger. The balance is the sum of all entries.
 * @param id Number of the entry.
 * @param kind Kind of a ledger entry. See {@link LedgerEntryKind}.
 * @param amount Credits; negative if they were taken from the balance.
 * @param sessionId Session of the turn. Optional.
 * @param turnId Turn that the entry belongs to. Optional.
 * @param userId User who ran the turn, or who granted the credits. Absent if unknown. Optional.
 * @param note Note of a grant. Optional.
 * @param createdAt Time of the entry.
 */
public record LedgerEntry(
    long id,
    String kind,
    String amount,
    String sessionId,
    String turnId,
    String userId,
    String note,
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long id;
    private String kind;
    private String amount;
    private String sessionId;
    private String turnId;
    private String userId;
    private String note;
    private Instant createdAt;

    private Builder() {}

    /** Number of the entry. */
    public Builder id(long value) { this.id = value; return this; }
    /** Kind of a ledger entry. See {@link LedgerEntryKind}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Credits; negative if they were taken from the balance. */
    public Builder amount(String value) { this.amount = value; return this; }
    /** Session of the turn. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Turn that the entry belongs to. Optional. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** User who ran the turn, or who granted the credits. Absent if unknown. Optional. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** Note of a grant. Optional. */
    public Builder note(String value) { this.note = value; return this; }
    /** Time of the entry. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public LedgerEntry build() { return new LedgerEntry(id, kind, amount, sessionId, turnId, userId, note, createdAt); }
  }
}
