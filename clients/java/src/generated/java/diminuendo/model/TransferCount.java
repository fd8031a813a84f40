// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Numbers of the items of one kind.
 * @param kind Kind of the items that are exported or imported. New versions of the gateway add kinds. See {@link TransferKind}.
 * @param done Items that were exported or imported. In a dry run, those that would be.
 * @param existing Items that were not imported because the tenant has them already.
 * @param failed Items that were left out because of an error.
 */
public record TransferCount(
    String kind,
    long done,
    long existing,
    long failed) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private long done;
    private long existing;
    private long failed;

    private Builder() {}

    /** Kind of the items that are exported or imported. New versions of the gateway add kinds. See {@link TransferKind}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Items that were exported or imported. In a dry run, those that would be. */
    public Builder done(long value) { this.done = value; return this; }
    /** Items that were not imported because the tenant has them already. */
    public Builder existing(long value) { this.existing = value; return this; }
    /** Items that were left out because of an error. */
    public Builder failed(long value) { this.failed = value; return this; }

    public TransferCount build() { return new TransferCount(kind, done, existing, failed); }
  }
}
