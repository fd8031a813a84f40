// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of freeing space.
 * @param freedBytes Bytes by which the workspaces have shrunk.
 * @param workspaces States of the selected workspaces afterwards.
 */
public record FreedStorage(
    long freedBytes,
    List<WorkspaceCount> workspaces) {}
