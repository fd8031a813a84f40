// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Request body for sending findings to the author.
 * @param numbers The findings. By default all reproduced ones that are neither dismissed nor fixed. Optional.
 * @param text Text that precedes them in the prompt. Optional.
 */
public record FindingsToSend(
    List<Long> numbers,
    String text) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<Long> numbers;
    private String text;

    private Builder() {}

    /** The findings. By default all reproduced ones that are neither dismissed nor fixed. Optional. */
    public Builder numbers(List<Long> value) { this.numbers = value; return this; }
    /** Text that precedes them in the prompt. Optional. */
    public Builder text(String value) { this.text = value; return this; }

    public FindingsToSend build() { return new FindingsToSend(numbers, text); }
  }
}
