// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An operation of git that has stopped halfway in a workspace.
 * @param kind Name of the operation; {@code uncommitted} if only uncommitted changes have conflicts. Values: {@code merge}, {@code rebase}, {@code cherry-pick}, {@code revert}, {@code uncommitted}.
 * @param conflicts Files whose conflicts are not marked as resolved, at most 100.
 * @param hasMarkers Whether some of them contain conflict markers, so that the operation cannot continue.
 * @param canAbort Whether the state before the operation is known.
 * @param prompt Text of a turn that asks the agent to complete the operation.
 */
public record UnfinishedOperation(
    String kind,
    List<String> conflicts,
    boolean hasMarkers,
    boolean canAbort,
    String prompt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private List<String> conflicts;
    private boolean hasMarkers;
    private boolean canAbort;
    private String prompt;

    private Builder() {}

    /** Name of the operation; {@code uncommitted} if only uncommitted changes have conflicts. Values: {@code merge}, {@code rebase}, {@code cherry-pick}, {@code revert}, {@code uncommitted}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Files whose conflicts are not marked as resolved, at most 100. */
    public Builder conflicts(List<String> value) { this.conflicts = value; return this; }
    /** Whether some of them contain conflict markers, so that the operation cannot continue. */
    public Builder hasMarkers(boolean value) { this.hasMarkers = value; return this; }
    /** Whether the state before the operation is known. */
    public Builder canAbort(boolean value) { this.canAbort = value; return this; }
    /** Text of a turn that asks the agent to complete the operation. */
    public Builder prompt(String value) { this.prompt = value; return this; }

    public UnfinishedOperation build() { return new UnfinishedOperation(kind, conflicts, hasMarkers, canAbort, prompt); }
  }
}
