// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The disk space of a tenant, or of the sessions of one member. Sizes are reused for 10 seconds to 10 minutes, depending on how long
 * measuring took, and those of idle sessions for up to a day. They omit the targets of symlinks, and the rest of a session that takes over
 * five minutes to measure.
 * @param scope {@code tenant} for a caller with {@code session:manage}. Others get only the sessions that they have created. Values: {@code tenant}, {@code own}.
 * @param measuring Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false.
 * @param totalBytes Sum of {@code bytes}.
 * @param bytes Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
 * only the files of sessions, as {@code history}.
 * @param sessions The sessions that take the most space, largest first.
 */
public record StorageUsage(
    String scope,
    boolean measuring,
    long totalBytes,
    StorageKinds bytes,
    List<SessionSize> sessions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String scope;
    private boolean measuring;
    private long totalBytes;
    private StorageKinds bytes;
    private List<SessionSize> sessions;

    private Builder() {}

    /** {@code tenant} for a caller with {@code session:manage}. Others get only the sessions that they have created. Values: {@code tenant}, {@code own}. */
    public Builder scope(String value) { this.scope = value; return this; }
    /** Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false. */
    public Builder measuring(boolean value) { this.measuring = value; return this; }
    /** Sum of {@code bytes}. */
    public Builder totalBytes(long value) { this.totalBytes = value; return this; }
    /**
     * Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
     * only the files of sessions, as {@code history}.
     */
    public Builder bytes(StorageKinds value) { this.bytes = value; return this; }
    /** The sessions that take the most space, largest first. */
    public Builder sessions(List<SessionSize> value) { this.sessions = value; return this; }

    public StorageUsage build() { return new StorageUsage(scope, measuring, totalBytes, bytes, sessions); }
  }
}
