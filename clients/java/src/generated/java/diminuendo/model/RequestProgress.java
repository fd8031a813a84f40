// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * State of a slow request whose work has not ended.
 * @param step Current step as a short text for people, such as {@code Running the hook pre-push}.
 * @param output Last lines that the programs of this step have printed, without secrets.
 * @param elapsedMs Time since the work began, in milliseconds.
 */
public record RequestProgress(
    String step,
    List<String> output,
    long elapsedMs) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String step;
    private List<String> output;
    private long elapsedMs;

    private Builder() {}

    /** Current step as a short text for people, such as {@code Running the hook pre-push}. */
    public Builder step(String value) { this.step = value; return this; }
    /** Last lines that the programs of this step have printed, without secrets. */
    public Builder output(List<String> value) { this.output = value; return this; }
    /** Time since the work began, in milliseconds. */
    public Builder elapsedMs(long value) { this.elapsedMs = value; return this; }

    public RequestProgress build() { return new RequestProgress(step, output, elapsedMs); }
  }
}
