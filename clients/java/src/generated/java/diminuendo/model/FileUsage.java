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
    long files) {}
