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
    Instant createdAt) {}
