// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * A registered repository that a session begins with.
 * <p>The clone has no stash, and submodules come without their history. Outside of development mode, the only git setting that it gets from a
 * folder is {@code core.hooksPath}, if that names a folder of the repository. Agents fetch and push through a proxy of the gateway. It lets them
 * reach only their own repository, and push neither tags nor push options. To a folder's remote they can push only HEAD or one of its
 * ancestors. {@code GH_REPO} names the repository for {@code gh}, and {@code gh pr create} needs {@code --head}.
 * <p>In development mode, the agent also gets what it stores by the path of the folder. For Claude Code, that is the user's trust, MCP
 * servers, plugins, memory, and the instructions in parent folders. A sandbox gets a copy of the memory. For Codex and Gemini CLI, it is
 * the user's trust. {@code .gemini/.env} is copied only if {@code copyFiles} names it.
 * @param repositoryId ID of a registered repository, assigned by the gateway.
 * @param ref Branch or tag to begin from. By default the branch that is checked out in a folder, and otherwise the default branch. In development
 * mode, also a branch of a folder's remote, such as {@code origin/login}. With {@code pullRequest}, it names the base of that pull request. Optional.
 * @param pullRequest Pull request to begin from, by its number or the URL of its page. For a folder, this requires development mode, and a number refers to
 * its remote {@code upstream} if it has one. Fails with {@code NOT_FOUND} if it does not exist, and with {@code INVALID_MESSAGE} for another repository. Optional.
 * @param includeUncommitted If true, the session also gets the uncommitted files of a folder, as they are now. Fails with {@code INVALID_MESSAGE} for other kinds, with
 * {@code pullRequest}, and if {@code ref} is not the branch that is checked out.
 * <p>It does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.
 * <p>Default: {@code false}. Optional.
 * @param preferUpstream If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
 * is not changed. It has no effect outside of development mode, nor with {@code includeUncommitted} or {@code pullRequest}.
 * <p>Merging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays
 * empty if the folder lacks its new commit. Optional.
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
     * <p>It does not get those within submodules or nested repositories, unreadable files, or untracked files above 100 MiB.
     * <p>Default: {@code false}. Optional.
     */
    public Builder includeUncommitted(boolean value) { this.includeUncommitted = value; return this; }
    /**
     * If true, the session begins from the upstream of a folder's branch if the branch is behind it and has no commits of its own. The folder
     * is not changed. It has no effect outside of development mode, nor with {@code includeUncommitted} or {@code pullRequest}.
     * <p>Merging the work into the folder then also brings the commits of the upstream. Submodules still come from the folder, so one stays
     * empty if the folder lacks its new commit. Optional.
     */
    public Builder preferUpstream(boolean value) { this.preferUpstream = value; return this; }

    public SourceReference build() { return new SourceReference(Objects.requireNonNull(repositoryId, "repositoryId is required"), ref, pullRequest, includeUncommitted, preferUpstream); }
  }
}
