// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/**
 * Starts a run for each new entry of the tenant's journal that the creator of the automation may read. Entries about its own runs and their
 * sessions start none. Automations can trigger each other: such a chain has each of them once, and ends after three runs.
 * @param types Prefixes of the types of entries.
 */
public record EventTrigger(
    List<String> types) implements AutomationTrigger {
  /** Always {@code event}. */
  @JsonProperty("type") public String type() { return "event"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> types;

    private Builder() {}

    /** Prefixes of the types of entries. */
    public Builder types(List<String> value) { this.types = value; return this; }

    public EventTrigger build() { return new EventTrigger(Objects.requireNonNull(types, "types is required")); }
  }
}
