// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The registered repository that a session began with.
 * <p>Commits name the member who created the session. The gateway's git proxy adds the repository's token until the session is archived or
 * deleted. It also serves SSH remotes, because SSH keys are not supported. Other repositories are reached without the token. Those of the
 * same owner are rejected if their names begin with the name of the session's repository.
 * <p>A session can push to, overwrite and delete its own {@code branch} and the branches that it has created. The gateway rejects the whole push if
 * it has another branch, the default branch, a tag, any other ref, push options, or more than 20 branches. A fork does not own the branches
 * of its parent, and an imported session does not own those that it created before the export.
 * @param repositoryId ID of a registered repository, assigned by the gateway.
 * @param kind Place of a repository.
 * <ul>
 * <li>{@code folder}: a folder on the gateway's machine.
 * <li>{@code git}: any server that serves git over HTTPS.
 * <li>{@code github}, {@code gitlab}: a repository at that service, with pull requests and checks.
 * <li>{@code gitea}: the same at Gitea or Forgejo.
 * </ul> See {@link RepositoryKind}.
 * @param name Name of the repository when the session began.
 * @param ref Branch or tag that the session began from, or the base of {@code pullRequest}. Its changes are compared with it.
 * @param remote Remote of the folder that has {@code ref} and {@code pullRequest}. Absent if the session began from the folder itself, or from a server. Optional.
 * @param pullRequest Number of the pull request that the session began from. Optional.
 * @param pullRequestUrl Page of that pull request. Absent if the gateway does not know it. Optional.
 * @param forkCommit Commit of that pull request when the session began, if it comes from a fork: no branch of the repository was at that commit. Optional.
 * @param isBaseInferred True if the gateway has inferred {@code ref} from the commits of the pull request, because it could not ask the server. Optional.
 * @param head Branch of {@code remote} that the session began from, which {@code pushBack} writes. Absent for the default branch, and for a fork's pull request. Optional.
 * @param branch The session's own branch, under whose name its work is pushed, proposed and delivered. It follows the branch that is checked out in the
 * clone, unless that is the base or a copy of somebody else's branch.
 * @param isRenamed True once a person or an agent has named {@code branch}. Until then, the gateway appends a number if the name is taken. Optional.
 * @param includeUncommitted Whether the session began with the uncommitted files of the folder.
 * @param preferUpstream True if the request had {@code preferUpstream} for a branch of the folder, without its uncommitted files. Optional.
 * @param upstream With {@code preferUpstream}: the upstream of {@code ref} when the clone was made. The session began from its commit if {@code ahead} is 0. Optional.
 * @param state {@code cloning} until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. REST requests for its files,
 * changes, branch, tests and landings wait for the clone. If cloning has {@code failed}, the next turn tries again.
 * <p>Values: {@code cloning}, {@code ready}, {@code failed}.
 * @param progress Progress of cloning in percent. Optional.
 * @param message Reason why cloning has failed. If the state is {@code ready}: what the clone lacks, for example a submodule. Optional.
 */
public record SessionSource(
    String repositoryId,
    String kind,
    String name,
    String ref,
    String remote,
    Long pullRequest,
    String pullRequestUrl,
    String forkCommit,
    Boolean isBaseInferred,
    String head,
    String branch,
    Boolean isRenamed,
    boolean includeUncommitted,
    Boolean preferUpstream,
    UpstreamBranch upstream,
    String state,
    Long progress,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String repositoryId;
    private String kind;
    private String name;
    private String ref;
    private String remote;
    private Long pullRequest;
    private String pullRequestUrl;
    private String forkCommit;
    private Boolean isBaseInferred;
    private String head;
    private String branch;
    private Boolean isRenamed;
    private boolean includeUncommitted;
    private Boolean preferUpstream;
    private UpstreamBranch upstream;
    private String state;
    private Long progress;
    private String message;

    private Builder() {}

    /** ID of a registered repository, assigned by the gateway. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }
    /**
     * Place of a repository.
     * <ul>
     * <li>{@code folder}: a folder on the gateway's machine.
     * <li>{@code git}: any server that serves git over HTTPS.
     * <li>{@code github}, {@code gitlab}: a repository at that service, with pull requests and checks.
     * <li>{@code gitea}: the same at Gitea or Forgejo.
     * </ul> See {@link RepositoryKind}.
     */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Name of the repository when the session began. */
    public Builder name(String value) { this.name = value; return this; }
    /** Branch or tag that the session began from, or the base of {@code pullRequest}. Its changes are compared with it. */
    public Builder ref(String value) { this.ref = value; return this; }
    /** Remote of the folder that has {@code ref} and {@code pullRequest}. Absent if the session began from the folder itself, or from a server. Optional. */
    public Builder remote(String value) { this.remote = value; return this; }
    /** Number of the pull request that the session began from. Optional. */
    public Builder pullRequest(long value) { this.pullRequest = value; return this; }
    /** Page of that pull request. Absent if the gateway does not know it. Optional. */
    public Builder pullRequestUrl(String value) { this.pullRequestUrl = value; return this; }
    /** Commit of that pull request when the session began, if it comes from a fork: no branch of the repository was at that commit. Optional. */
    public Builder forkCommit(String value) { this.forkCommit = value; return this; }
    /** True if the gateway has inferred {@code ref} from the commits of the pull request, because it could not ask the server. Optional. */
    public Builder isBaseInferred(boolean value) { this.isBaseInferred = value; return this; }
    /** Branch of {@code remote} that the session began from, which {@code pushBack} writes. Absent for the default branch, and for a fork's pull request. Optional. */
    public Builder head(String value) { this.head = value; return this; }
    /**
     * The session's own branch, under whose name its work is pushed, proposed and delivered. It follows the branch that is checked out in the
     * clone, unless that is the base or a copy of somebody else's branch.
     */
    public Builder branch(String value) { this.branch = value; return this; }
    /** True once a person or an agent has named {@code branch}. Until then, the gateway appends a number if the name is taken. Optional. */
    public Builder isRenamed(boolean value) { this.isRenamed = value; return this; }
    /** Whether the session began with the uncommitted files of the folder. */
    public Builder includeUncommitted(boolean value) { this.includeUncommitted = value; return this; }
    /** True if the request had {@code preferUpstream} for a branch of the folder, without its uncommitted files. Optional. */
    public Builder preferUpstream(boolean value) { this.preferUpstream = value; return this; }
    /** With {@code preferUpstream}: the upstream of {@code ref} when the clone was made. The session began from its commit if {@code ahead} is 0. Optional. */
    public Builder upstream(UpstreamBranch value) { this.upstream = value; return this; }
    /**
     * {@code cloning} until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. REST requests for its files,
     * changes, branch, tests and landings wait for the clone. If cloning has {@code failed}, the next turn tries again.
     * <p>Values: {@code cloning}, {@code ready}, {@code failed}.
     */
    public Builder state(String value) { this.state = value; return this; }
    /** Progress of cloning in percent. Optional. */
    public Builder progress(long value) { this.progress = value; return this; }
    /** Reason why cloning has failed. If the state is {@code ready}: what the clone lacks, for example a submodule. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public SessionSource build() { return new SessionSource(repositoryId, kind, name, ref, remote, pullRequest, pullRequestUrl, forkCommit, isBaseInferred, head, branch, isRenamed, includeUncommitted, preferUpstream, upstream, state, progress, message); }
  }
}
