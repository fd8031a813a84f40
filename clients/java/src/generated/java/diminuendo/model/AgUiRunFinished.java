// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * Last event of a run whose turn has completed, was stopped, or waits for the client.
 * @param threadId Name that the client gives to the conversation. It selects the session, unless the path has one.
 * @param runId Name that the client gives to the run.
 * @param outcome Reason why the run has ended.
 * @param result Has {@code turnId} and {@code stopReason} if the turn has completed. Optional.
 * @param usage Tokens of the turn, if it has ended. Optional.
 */
public record AgUiRunFinished(
    String threadId,
    String runId,
    AgUiOutcome outcome,
    Map<String, String> result,
    List<AgUiUsage> usage) implements AgUiEvent {
  /** Always {@code RUN_FINISHED}. */
  @JsonProperty("type") public String type() { return "RUN_FINISHED"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String threadId;
    private String runId;
    private AgUiOutcome outcome;
    private Map<String, String> result;
    private List<AgUiUsage> usage;

    private Builder() {}

    /** Name that the client gives to the conversation. It selects the session, unless the path has one. */
    public Builder threadId(String value) { this.threadId = value; return this; }
    /** Name that the client gives to the run. */
    public Builder runId(String value) { this.runId = value; return this; }
    /** Reason why the run has ended. */
    public Builder outcome(AgUiOutcome value) { this.outcome = value; return this; }
    /** Has {@code turnId} and {@code stopReason} if the turn has completed. Optional. */
    public Builder result(Map<String, String> value) { this.result = value; return this; }
    /** Tokens of the turn, if it has ended. Optional. */
    public Builder usage(List<AgUiUsage> value) { this.usage = value; return this; }

    public AgUiRunFinished build() { return new AgUiRunFinished(threadId, runId, outcome, result, usage); }
  }
}
