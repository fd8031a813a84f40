// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for approving the files of a session.
 * @param tree Tree of the working files that was reviewed: {@code to} of the changes. By default the present files are approved. Optional.
 */
public record LandingApproval(
    String tree) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tree;

    private Builder() {}

    /** Tree of the working files that was reviewed: {@code to} of the changes. By default the present files are approved. Optional. */
    public Builder tree(String value) { this.tree = value; return this; }

    public LandingApproval build() { return new LandingApproval(tree); }
  }
}
