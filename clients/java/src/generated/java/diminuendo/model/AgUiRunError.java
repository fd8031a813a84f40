// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Last event of a run whose turn has failed, or whose stream cannot continue.
 * @param code Error codes of the gateway: on {@code /ws}, over REST, on {@code /acp}, and for turns that fail. On {@code /acp}, {@code error.code} is the number
 * and {@code error.data.code} the name. Several names may share a number. See {@link ErrorCode}.
 * @param message Explanation for people.
 * @param usage Tokens of the turn, if it has ended. Optional.
 */
public record AgUiRunError(
    String code,
    String message,
    List<AgUiUsage> usage) implements AgUiEvent {
  /** Always {@code RUN_ERROR}. */
  @JsonProperty("type") public String type() { return "RUN_ERROR"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String code;
    private String message;
    private List<AgUiUsage> usage;

    private Builder() {}

    /**
     * Error codes of the gateway: on {@code /ws}, over REST, on {@code /acp}, and for turns that fail. On {@code /acp}, {@code error.code} is the number
     * and {@code error.data.code} the name. Several names may share a number. See {@link ErrorCode}.
     */
    public Builder code(String value) { this.code = value; return this; }
    /** Explanation for people. */
    public Builder message(String value) { this.message = value; return this; }
    /** Tokens of the turn, if it has ended. Optional. */
    public Builder usage(List<AgUiUsage> value) { this.usage = value; return this; }

    public AgUiRunError build() { return new AgUiRunError(code, message, usage); }
  }
}
