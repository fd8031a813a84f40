// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session.
 * @param from The approved work, merged with the base. It has markers where they conflict.
 * @param to The tested files.
 */
public record LandingRepaired(
    String from,
    String to) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;

    private Builder() {}

    /** The approved work, merged with the base. It has markers where they conflict. */
    public Builder from(String value) { this.from = value; return this; }
    /** The tested files. */
    public Builder to(String value) { this.to = value; return this; }

    public LandingRepaired build() { return new LandingRepaired(from, to); }
  }
}
