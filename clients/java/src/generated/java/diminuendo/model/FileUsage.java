// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Storage that counts against the quota of the tenant. All sizes are in bytes.
 * @param quotaBytes Maximum of {@code totalBytes}: the tenant's setting {@code files.quotaBytes}, 10 GiB by default, unless the operator allows less.
 * @param totalBytes Size of everything that counts against the quota: files, imported sessions and room history. If absent, it equals {@code usedBytes}. Optional.
 * @param usedBytes Size of all files, including deleted files and unfinished uploads. Archives of exports are not counted.
 * @param deletedBytes Part of {@code usedBytes} for deleted files that can still be restored.
 * @param reservedBytes Part of {@code usedBytes} that is reserved for unfinished resumable uploads.
 * @param importedSessionBytes Part of {@code totalBytes} for imported sessions, each with its size at the import. Optional.
 * @param roomHistoryBytes Part of {@code totalBytes} for the history of rooms. It follows new events within seconds. Optional.
 * @param files Number of counted files, without deleted ones.
 */
public record FileUsage(
    long quotaBytes,
    Long totalBytes,
    long usedBytes,
    long deletedBytes,
    long reservedBytes,
    Long importedSessionBytes,
    Long roomHistoryBytes,
    long files) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long quotaBytes;
    private Long totalBytes;
    private long usedBytes;
    private long deletedBytes;
    private long reservedBytes;
    private Long importedSessionBytes;
    private Long roomHistoryBytes;
    private long files;

    private Builder() {}

    /** Maximum of {@code totalBytes}: the tenant's setting {@code files.quotaBytes}, 10 GiB by default, unless the operator allows less. */
    public Builder quotaBytes(long value) { this.quotaBytes = value; return this; }
    /** Size of everything that counts against the quota: files, imported sessions and room history. If absent, it equals {@code usedBytes}. Optional. */
    public Builder totalBytes(long value) { this.totalBytes = value; return this; }
    /** Size of all files, including deleted files and unfinished uploads. Archives of exports are not counted. */
    public Builder usedBytes(long value) { this.usedBytes = value; return this; }
    /** Part of {@code usedBytes} for deleted files that can still be restored. */
    public Builder deletedBytes(long value) { this.deletedBytes = value; return this; }
    /** Part of {@code usedBytes} that is reserved for unfinished resumable uploads. */
    public Builder reservedBytes(long value) { this.reservedBytes = value; return this; }
    /** Part of {@code totalBytes} for imported sessions, each with its size at the import. Optional. */
    public Builder importedSessionBytes(long value) { this.importedSessionBytes = value; return this; }
    /** Part of {@code totalBytes} for the history of rooms. It follows new events within seconds. Optional. */
    public Builder roomHistoryBytes(long value) { this.roomHistoryBytes = value; return this; }
    /** Number of counted files, without deleted ones. */
    public Builder files(long value) { this.files = value; return this; }

    public FileUsage build() { return new FileUsage(quotaBytes, totalBytes, usedBytes, deletedBytes, reservedBytes, importedSessionBytes, roomHistoryBytes, files); }
  }
}
