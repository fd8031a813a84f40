// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Names of an AG-UI run. Its first and last event repeat them.
 * @param threadId Name that the client gives to the conversation. It selects the session, unless the path has one.
 * @param runId Name that the client gives to the run.
 */
public record AgUiRunIds(
    String threadId,
    String runId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String threadId;
    private String runId;

    private Builder() {}

    /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
    public Builder threadId(String value) { this.threadId = value; return this; }
    /** Name that the client gives to the run. */
    public Builder runId(String value) { this.runId = value; return this; }

    public AgUiRunIds build() { return new AgUiRunIds(Objects.requireNonNull(threadId, "threadId is required"), Objects.requireNonNull(runId, "runId is required")); }
  }
}
