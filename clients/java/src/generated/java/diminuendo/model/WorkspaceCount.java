// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of the workspaces in one state.
 * @param state Whether the space of a workspace can be freed, or why not. See {@link WorkspaceState}.
 * @param count At least 1.
 */
public record WorkspaceCount(
    String state,
    long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String state;
    private long count;

    private Builder() {}

    /** Whether the space of a workspace can be freed, or why not. See {@link WorkspaceState}. */
    public Builder state(String value) { this.state = value; return this; }
    /** At least 1. */
    public Builder count(long value) { this.count = value; return this; }

    public WorkspaceCount build() { return new WorkspaceCount(state, count); }
  }
}
