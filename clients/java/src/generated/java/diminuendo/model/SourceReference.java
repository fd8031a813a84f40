// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A registered repository that a session begins with.
 * @param repositoryId ID of a registered repository, assigned by the gateway.
 * @param ref Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development
 * mode, also a branch of a folder's remote, such as {@code origin/login}. With {@code pullRequest}, it names the base of that pull request. Optional.
 * @param pullRequest Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to
 * its remote {@code upstream} if it has one. Fails with {@code NOT_FOUND} if it does not exist, and with {@code INVALID_MESSAGE} for another repository. Optional.
 * @param includeUncommitted If true, the session also gets the uncommitted files of a folder, as they are now. Fails with {@code INVALID_MESSAGE} for other kinds, with
 * {@code pullRequest}, and if {@code ref} is not the branch that is checked out.
 * <p>Default: {@code false}. Optional.
 * @param preferUpstream If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
 * is not changed. It has no effect outside of development mode, nor with {@code includeUncommitted} or {@code pullRequest}. Optional.
 */
public record SourceReference(
    String repositoryId,
    String ref,
    Object pullRequest,
    Boolean includeUncommitted,
    Boolean preferUpstream) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String repositoryId;
    private String ref;
    private Object pullRequest;
    private Boolean includeUncommitted;
    private Boolean preferUpstream;

    private Builder() {}

    /** ID of a registered repository, assigned by the gateway. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }
    /**
     * Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development
     * mode, also a branch of a folder's remote, such as {@code origin/login}. With {@code pullRequest}, it names the base of that pull request. Optional.
     */
    public Builder ref(String value) { this.ref = value; return this; }
    /**
     * Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to
     * its remote {@code upstream} if it has one. Fails with {@code NOT_FOUND} if it does not exist, and with {@code INVALID_MESSAGE} for another repository. Optional.
     */
    public Builder pullRequest(Object value) { this.pullRequest = value; return this; }
    /**
     * If true, the session also gets the uncommitted files of a folder, as they are now. Fails with {@code INVALID_MESSAGE} for other kinds, with
     * {@code pullRequest}, and if {@code ref} is not the branch that is checked out.
     * <p>Default: {@code false}. Optional.
     */
    public Builder includeUncommitted(boolean value) { this.includeUncommitted = value; return this; }
    /**
     * If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
     * is not changed. It has no effect outside of development mode, nor with {@code includeUncommitted} or {@code pullRequest}. Optional.
     */
    public Builder preferUpstream(boolean value) { this.preferUpstream = value; return this; }

    public SourceReference build() { return new SourceReference(Objects.requireNonNull(repositoryId, "repositoryId is required"), ref, pullRequest, includeUncommitted, preferUpstream); }
  }
}
