// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for previewing triggers.
 * @param triggers Triggers of an automation. Without any, it runs only on request.
 * @param count Number of times. Default: {@code 10}. Optional.
 */
public record TriggerPreview(
    List<AutomationTrigger> triggers,
    Long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<AutomationTrigger> triggers;
    private Long count;

    private Builder() {}

    /** Triggers of an automation. Without any, it runs only on request. */
    public Builder triggers(List<AutomationTrigger> value) { this.triggers = value; return this; }
    /** Number of times. Default: {@code 10}. Optional. */
    public Builder count(long value) { this.count = value; return this; }

    public TriggerPreview build() { return new TriggerPreview(Objects.requireNonNull(triggers, "triggers is required"), count); }
  }
}
