// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Numbers about the data of a tenant.
 * @param members Number of members.
 * @param sessions Number of sessions, including archived ones.
 * @param files Number of uploaded files.
 * @param fileBytes Size of the uploaded files in bytes.
 */
public record TenantTotals(
    long members,
    long sessions,
    long files,
    long fileBytes) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long members;
    private long sessions;
    private long files;
    private long fileBytes;

    private Builder() {}

    /** Number of members. */
    public Builder members(long value) { this.members = value; return this; }
    /** Number of sessions, including archived ones. */
    public Builder sessions(long value) { this.sessions = value; return this; }
    /** Number of uploaded files. */
    public Builder files(long value) { this.files = value; return this; }
    /** Size of the uploaded files in bytes. */
    public Builder fileBytes(long value) { this.fileBytes = value; return this; }

    public TenantTotals build() { return new TenantTotals(members, sessions, files, fileBytes); }
  }
}
