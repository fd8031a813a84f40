// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for sending feedback to the agent.
 * @param ids Threads and checks to send, whatever their status. By default those that are {@code new}. Optional.
 */
public record FeedbackSelection(
    List<String> ids) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> ids;

    private Builder() {}

    /** Threads and checks to send, whatever their status. By default those that are {@code new}. Optional. */
    public Builder ids(List<String> value) { this.ids = value; return this; }

    public FeedbackSelection build() { return new FeedbackSelection(ids); }
  }
}
