// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for merging the pull request of a session.
 * @param commit The commit that the caller has reviewed, which must be the newest of the pull request.
 * @param method One of {@code merge.methods} of the pull request; by default the first. See {@link MergeMethod}. Optional.
 * @param auto If true and the server does not allow the merge yet, turns on its automatic merge. That requires {@code merge.autoMerge}. The next push of
 * the session to the branch turns it off. So does a rewind that undoes a pushed commit, which fails with {@code CONFLICT} if it stays on.
 * Removing the member does not: their approval of the commit stands, as in a merge queue.
 * <p>Default: {@code false}. Optional.
 */
public record PullRequestMerge(
    String commit,
    String method,
    Boolean auto) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String commit;
    private String method;
    private Boolean auto;

    private Builder() {}

    /** The commit that the caller has reviewed, which must be the newest of the pull request. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** One of {@code merge.methods} of the pull request; by default the first. See {@link MergeMethod}. Optional. */
    public Builder method(String value) { this.method = value; return this; }
    /**
     * If true and the server does not allow the merge yet, turns on its automatic merge. That requires {@code merge.autoMerge}. The next push of
     * the session to the branch turns it off. So does a rewind that undoes a pushed commit, which fails with {@code CONFLICT} if it stays on.
     * Removing the member does not: their approval of the commit stands, as in a merge queue.
     * <p>Default: {@code false}. Optional.
     */
    public Builder auto(boolean value) { this.auto = value; return this; }

    public PullRequestMerge build() { return new PullRequestMerge(Objects.requireNonNull(commit, "commit is required"), method, auto); }
  }
}
