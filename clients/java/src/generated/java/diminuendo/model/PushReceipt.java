// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of a push.
 * @param commit The commit of the request, or its signed copy.
 * @param branch Branch at the server that has the commit.
 */
public record PushReceipt(
    String commit,
    String branch) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String commit;
    private String branch;

    private Builder() {}

    /** The commit of the request, or its signed copy. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Branch at the server that has the commit. */
    public Builder branch(String value) { this.branch = value; return this; }

    public PushReceipt build() { return new PushReceipt(commit, branch); }
  }
}
