// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Proposed summary of a conversation.
 * @param summary The summary. Absent if there is nothing to summarize. Optional.
 * @param source Origin of the summary: {@code agent} if the agent has written it, {@code plain} if it consists of excerpts of the latest messages.
 * @param problem Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. Optional.
 */
public record SummaryDraft(
    String summary,
    String source,
    DraftProblem problem) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String summary;
    private String source;
    private DraftProblem problem;

    private Builder() {}

    /** The summary. Absent if there is nothing to summarize. Optional. */
    public Builder summary(String value) { this.summary = value; return this; }
    /** Origin of the summary: {@code agent} if the agent has written it, {@code plain} if it consists of excerpts of the latest messages. */
    public Builder source(String value) { this.source = value; return this; }
    /** Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. Optional. */
    public Builder problem(DraftProblem value) { this.problem = value; return this; }

    public SummaryDraft build() { return new SummaryDraft(summary, source, problem); }
  }
}
