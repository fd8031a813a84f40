// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The branch of the same name that a branch of a folder tracks at a remote.
 * @param remote Name of the folder's remote.
 * @param branch Name of both branches.
 * @param commit Newest known commit of the upstream.
 * @param ahead Number of commits that only the folder's branch has.
 * @param behind Number of commits that only the upstream has.
 * @param message Reason why the remote could not be fetched in time. The other fields are then those of the last fetch. Optional.
 */
public record UpstreamBranch(
    String remote,
    String branch,
    String commit,
    long ahead,
    long behind,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String remote;
    private String branch;
    private String commit;
    private long ahead;
    private long behind;
    private String message;

    private Builder() {}

    /** Name of the folder's remote. */
    public Builder remote(String value) { this.remote = value; return this; }
    /** Name of both branches. */
    public Builder branch(String value) { this.branch = value; return this; }
    /** Newest known commit of the upstream. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** Number of commits that only the folder's branch has. */
    public Builder ahead(long value) { this.ahead = value; return this; }
    /** Number of commits that only the upstream has. */
    public Builder behind(long value) { this.behind = value; return this; }
    /** Reason why the remote could not be fetched in time. The other fields are then those of the last fetch. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public UpstreamBranch build() { return new UpstreamBranch(remote, branch, commit, ahead, behind, message); }
  }
}
