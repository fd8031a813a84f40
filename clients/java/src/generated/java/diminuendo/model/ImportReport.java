// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of an import.
 * @param counts Numbers of items, for each kind of which there are any.
 * @param bytes Size of the content before compression, in bytes.
 * @param contentHash Hash of all entries of the archive except the lists of members and credentials. Two tenants with the same content have the same hash.
 * Absent for conversations of other products. Optional.
 * @param errors Number of problems with the severity {@code error}.
 * @param warnings Number of problems with the severity {@code warning}.
 * @param format Origin of an imported file. New versions of the gateway add formats. See {@link ImportFormat}.
 * @param sessionIds The first 100 sessions that were imported. Empty in a dry run.
 * @param suggestedInvitations Members of the exported tenant who are not members here. The import invites nobody.
 * @param missingCredentials Credentials of the exported tenant that are missing here. An archive never contains their values.
 * @param omitted Parts of other products' conversations that have no counterpart in a session.
 */
public record ImportReport(
    List<TransferCount> counts,
    long bytes,
    String contentHash,
    long errors,
    long warnings,
    String format,
    List<String> sessionIds,
    List<ArchivedMember> suggestedInvitations,
    List<String> missingCredentials,
    List<OmittedParts> omitted) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<TransferCount> counts;
    private long bytes;
    private String contentHash;
    private long errors;
    private long warnings;
    private String format;
    private List<String> sessionIds;
    private List<ArchivedMember> suggestedInvitations;
    private List<String> missingCredentials;
    private List<OmittedParts> omitted;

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
    /** Origin of an imported file. New versions of the gateway add formats. See {@link ImportFormat}. */
    public Builder format(String value) { this.format = value; return this; }
    /** The first 100 sessions that were imported. Empty in a dry run. */
    public Builder sessionIds(List<String> value) { this.sessionIds = value; return this; }
    /** Members of the exported tenant who are not members here. The import invites nobody. */
    public Builder suggestedInvitations(List<ArchivedMember> value) { this.suggestedInvitations = value; return this; }
    /** Credentials of the exported tenant that are missing here. An archive never contains their values. */
    public Builder missingCredentials(List<String> value) { this.missingCredentials = value; return this; }
    /** Parts of other products' conversations that have no counterpart in a session. */
    public Builder omitted(List<OmittedParts> value) { this.omitted = value; return this; }

    public ImportReport build() { return new ImportReport(counts, bytes, contentHash, errors, warnings, format, sessionIds, suggestedInvitations, missingCredentials, omitted); }
  }
}
