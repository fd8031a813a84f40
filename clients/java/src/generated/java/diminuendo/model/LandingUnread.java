// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Present while its task or its repairs have new code that nobody has read. A diff or patch of the session between the two trees shows only that.
 * @param from The work without the new code, merged with the base. It has markers where the two sides do not explain a resolution.
 * @param to The same files with the new code.
 * @param tree Tree of the working files that have this code, for the approval. If the session has other files, somebody has edited them since.
 */
public record LandingUnread(
    String from,
    String to,
    String tree) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String from;
    private String to;
    private String tree;

    private Builder() {}

    /** The work without the new code, merged with the base. It has markers where the two sides do not explain a resolution. */
    public Builder from(String value) { this.from = value; return this; }
    /** The same files with the new code. */
    public Builder to(String value) { this.to = value; return this; }
    /** Tree of the working files that have this code, for the approval. If the session has other files, somebody has edited them since. */
    public Builder tree(String value) { this.tree = value; return this; }

    public LandingUnread build() { return new LandingUnread(from, to, tree); }
  }
}
