// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The file system that holds the workspaces.
 * @param sizeBytes Capacity.
 * @param freeBytes Space that the gateway can still use.
 */
public record DiskSpace(
    long sizeBytes,
    long freeBytes) {}
