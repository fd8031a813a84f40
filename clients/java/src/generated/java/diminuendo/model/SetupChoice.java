// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A package of a monorepo, or one of several applications in a file.
 * @param name Folder of the package, or name of the script.
 * @param settings The whole proposal for this choice.
 */
public record SetupChoice(
    String name,
    RepositorySetup settings) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private RepositorySetup settings;

    private Builder() {}

    /** Folder of the package, or name of the script. */
    public Builder name(String value) { this.name = value; return this; }
    /** The whole proposal for this choice. */
    public Builder settings(RepositorySetup value) { this.settings = value; return this; }

    public SetupChoice build() { return new SetupChoice(name, settings); }
  }
}
