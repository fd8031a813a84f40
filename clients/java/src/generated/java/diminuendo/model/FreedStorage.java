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
    List<WorkspaceCount> workspaces) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long freedBytes;
    private List<WorkspaceCount> workspaces;

    private Builder() {}

    /** Bytes by which the workspaces have shrunk. */
    public Builder freedBytes(long value) { this.freedBytes = value; return this; }
    /** States of the selected workspaces afterwards. */
    public Builder workspaces(List<WorkspaceCount> value) { this.workspaces = value; return this; }

    public FreedStorage build() { return new FreedStorage(freedBytes, workspaces); }
  }
}
