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
    long warnings) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<TransferCount> counts;
    private long bytes;
    private String contentHash;
    private long errors;
    private long warnings;

    private Builder() {}

    /** Numbers of items, for each kind of which there are any. */
    public Builder counts(List<TransferCount> value) { this.counts = value; return this; }
    /** Size of the content before compression, in bytes. */
    public Builder bytes(long value) { this.bytes = value; return this; }
    /**
     * Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
     * Absent for conversations of other products. Optional.
     */
    public Builder contentHash(String value) { this.contentHash = value; return this; }
    /** Number of problems with the severity {@code error}. */
    public Builder errors(long value) { this.errors = value; return this; }
    /** Number of problems with the severity {@code warning}. */
    public Builder warnings(long value) { this.warnings = value; return this; }

    public TransferReport build() { return new TransferReport(counts, bytes, contentHash, errors, warnings); }
  }
}
