// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state requested by {@code watch_sessions} is complete. Further {@code session_activity} events report changes. */
public record ActivitySynced() implements ActivityStreamEvent {
  /** Always {@code activity_synced}. */
  @JsonProperty("type") public String type() { return "activity_synced"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {

    private Builder() {}


    public ActivitySynced build() { return new ActivitySynced(); }
  }
}
