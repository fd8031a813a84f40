// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An event of the session for which AG-UI has no type.
 * @param name Type of the event.
 * @param value The event.
 */
public record AgUiCustom(
    String name,
    DurableEvent value) implements AgUiEvent {
  /** Always {@code CUSTOM}. */
  @JsonProperty("type") public String type() { return "CUSTOM"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private DurableEvent value;

    private Builder() {}

    /** Type of the event. */
    public Builder name(String value) { this.name = value; return this; }
    /** The event. */
    public Builder value(DurableEvent value) { this.value = value; return this; }

    public AgUiCustom build() { return new AgUiCustom(name, value); }
  }
}
