// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A configurable option of an agent, for example its model.
 * @param optionId ID of the option.
 * @param name Label of the option.
 * @param description Explanation of the option. Optional.
 * @param category Purpose of the option: {@code mode}, {@code model}, {@code model_config}, {@code thought_level}, or a custom name that begins with {@code _}. Optional.
 * @param kind {@code select} for one of several {@code choices}, {@code boolean} for on or off.
 * @param value Current value: the {@code value} of a choice for a {@code select}, else a boolean.
 * @param choices Possible values of a {@code select}. Optional.
 */
public record SessionOption(
    String optionId,
    String name,
    String description,
    String category,
    String kind,
    Object value,
    List<SessionOptionChoice> choices) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String optionId;
    private String name;
    private String description;
    private String category;
    private String kind;
    private Object value;
    private List<SessionOptionChoice> choices;

    private Builder() {}

    /** ID of the option. */
    public Builder optionId(String value) { this.optionId = value; return this; }
    /** Label of the option. */
    public Builder name(String value) { this.name = value; return this; }
    /** Explanation of the option. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Purpose of the option: {@code mode}, {@code model}, {@code model_config}, {@code thought_level}, or a custom name that begins with {@code _}. Optional. */
    public Builder category(String value) { this.category = value; return this; }
    /** {@code select} for one of several {@code choices}, {@code boolean} for on or off. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Current value: the {@code value} of a choice for a {@code select}, else a boolean. */
    public Builder value(Object value) { this.value = value; return this; }
    /** Possible values of a {@code select}. Optional. */
    public Builder choices(List<SessionOptionChoice> value) { this.choices = value; return this; }

    public SessionOption build() { return new SessionOption(optionId, name, description, category, kind, value, choices); }
  }
}
