// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Reason why an AG-UI run has ended.
 * @param type {@code cancelled} if the turn was stopped. Values: {@code success}, {@code interrupt}, {@code cancelled}.
 * @param interrupts With {@code interrupt}: the requests to answer in {@code resume}. Optional.
 * @param pendingToolCallIds With {@code success}: calls of front-end tools whose results the turn waits for. Optional.
 */
public record AgUiOutcome(
    String type,
    List<AgUiInterrupt> interrupts,
    List<String> pendingToolCallIds) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String type;
    private List<AgUiInterrupt> interrupts;
    private List<String> pendingToolCallIds;

    private Builder() {}

    /** {@code cancelled} if the turn was stopped. Values: {@code success}, {@code interrupt}, {@code cancelled}. */
    public Builder type(String value) { this.type = value; return this; }
    /** With {@code interrupt}: the requests to answer in {@code resume}. Optional. */
    public Builder interrupts(List<AgUiInterrupt> value) { this.interrupts = value; return this; }
    /** With {@code success}: calls of front-end tools whose results the turn waits for. Optional. */
    public Builder pendingToolCallIds(List<String> value) { this.pendingToolCallIds = value; return this; }

    public AgUiOutcome build() { return new AgUiOutcome(type, interrupts, pendingToolCallIds); }
  }
}
