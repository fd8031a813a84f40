// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * State of the repository in a session's workspace.
 * @param owner Owner of a repository at GitHub: a user or an organization.
 * @param name Name of a repository at GitHub.
 * @param ref Branch or tag that the session began with.
 * @param branch Branch that is checked out. Absent if there is none. Optional.
 * @param commit Hash of the latest commit. Absent if there is none. Optional.
 */
public record Checkout(
    String owner,
    String name,
    String ref,
    String branch,
    String commit) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String owner;
    private String name;
    private String ref;
    private String branch;
    private String commit;

    private Builder() {}

    /** Owner of a repository at GitHub: a user or an organization. */
    public Builder owner(String value) { this.owner = value; return this; }
    /** Name of a repository at GitHub. */
    public Builder name(String value) { this.name = value; return this; }
    /** Branch or tag that the session began with. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** Branch that is checked out. Absent if there is none. Optional. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Hash of the latest commit. Absent if there is none. Optional. */
    public Builder commit(String value) { this.commit = value; return this; }

    public Checkout build() { return new Checkout(owner, name, ref, branch, commit); }
  }
}
