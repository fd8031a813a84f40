// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The file system that holds the workspaces.
 * @param sizeBytes Capacity.
 * @param freeBytes Space that the gateway can still use.
 */
public record DiskSpace(
    long sizeBytes,
    long freeBytes) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long sizeBytes;
    private long freeBytes;

    private Builder() {}

    /** Capacity. */
    public Builder sizeBytes(long value) { this.sizeBytes = value; return this; }
    /** Space that the gateway can still use. */
    public Builder freeBytes(long value) { this.freeBytes = value; return this; }

    public DiskSpace build() { return new DiskSpace(sizeBytes, freeBytes); }
  }
}
