// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Total usage of a session. Failed turns are not included; {@code GET /api/v1/billing/usage} includes them.
 * @param inputTokens Input tokens of all turns.
 * @param outputTokens Output tokens of all turns.
 * @param cost Cost of all turns in the currency of the first turn that reported a cost; costs in other currencies are not
 * included. Null until a turn reports a cost.
 */
public record SessionUsage(
    long inputTokens,
    long outputTokens,
    @JsonInclude Cost cost) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long inputTokens;
    private long outputTokens;
    private Cost cost;

    private Builder() {}

    /** Input tokens of all turns. */
    public Builder inputTokens(long value) { this.inputTokens = value; return this; }
    /** Output tokens of all turns. */
    public Builder outputTokens(long value) { this.outputTokens = value; return this; }
    /**
     * Cost of all turns in the currency of the first turn that reported a cost; costs in other currencies are not
     * included. Null until a turn reports a cost.
     */
    public Builder cost(Cost value) { this.cost = value; return this; }

    public SessionUsage build() { return new SessionUsage(inputTokens, outputTokens, cost); }
  }
}
