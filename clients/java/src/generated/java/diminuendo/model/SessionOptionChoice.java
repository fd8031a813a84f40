// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A value that an option can have.
 * @param value Value to set the option to.
 * @param name Label of the choice.
 * @param description Explanation of the choice. Optional.
 * @param group Group heading for this choice. Optional.
 */
public record SessionOptionChoice(
    String value,
    String name,
    String description,
    String group) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String value;
    private String name;
    private String description;
    private String group;

    private Builder() {}

    /** Value to set the option to. */
    public Builder value(String value) { this.value = value; return this; }
    /** Label of the choice. */
    public Builder name(String value) { this.name = value; return this; }
    /** Explanation of the choice. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /** Group heading for this choice. Optional. */
    public Builder group(String value) { this.group = value; return this; }

    public SessionOptionChoice build() { return new SessionOptionChoice(value, name, description, group); }
  }
}
