// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A mode that an agent can work in.
 * @param modeId ID of the mode.
 * @param name Label of the mode.
 * @param description Explanation of the mode. Optional.
 */
public record SessionMode(
    String modeId,
    String name,
    String description) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String modeId;
    private String name;
    private String description;

    private Builder() {}

    /** ID of the mode. */
    public Builder modeId(String value) { this.modeId = value; return this; }
    /** Label of the mode. */
    public Builder name(String value) { this.name = value; return this; }
    /** Explanation of the mode. Optional. */
    public Builder description(String value) { this.description = value; return this; }

    public SessionMode build() { return new SessionMode(modeId, name, description); }
  }
}
