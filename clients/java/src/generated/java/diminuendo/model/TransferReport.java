// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of an export.
 * @param counts Numbers of items, for each kind of which there are any.
 * @param bytes Size of the content before compression, in bytes.
 * @param contentHash Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
 * Absent for conversations of other products. Optional.
 * @param errors Number of problems with the severity {@code error}.
 * @param warnings Number of problems with the severity {@code warning}.
 */
public record TransferReport(
    List<TransferCount> counts,
    long bytes,
    String contentHash,
    long errors,
    long warnings) {}
