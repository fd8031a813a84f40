// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The repository that a session began with.
 * <p>Commits name the member who created the session. The gateway's git proxy adds the token of GitHub until the session is archived or
 * deleted. It also serves SSH remotes, because SSH keys are not supported. Other repositories are reached without the token. Those of the
 * same owner are rejected if their names begin with the name of the session's repository.
 * <p>A session can push to, overwrite and delete the branches that it has created, and its own branch. That is {@code diminuendo/} and the first 8
 * characters of its ID, or a name from its task if the repository is registered. The gateway rejects the whole push if it has another
 * branch, the default branch, a tag, any other ref, push options, or more than 20 branches. A fork does not own the branches of its parent,
 * and an imported session does not own those that it created before the export.
 * <p>A pull request is made from the checked-out branch if that is new at GitHub or the session has created it, and otherwise from the
 * session's own branch. A session that began with a tag has to name a branch as {@code base}.
 * @param owner Owner of a repository at GitHub: a user or an organization.
 * @param name Name of a repository at GitHub.
 * @param ref Branch or tag that was checked out.
 * @param state {@code cloning} until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. If cloning has {@code failed}, the
 * next turn tries again.
 * <p>Values: {@code cloning}, {@code ready}, {@code failed}.
 * @param progress Progress of cloning in percent. Optional.
 * @param message Reason why cloning has failed. Optional.
 */
public record SessionRepository(
    String owner,
    String name,
    String ref,
    String state,
    Long progress,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String owner;
    private String name;
    private String ref;
    private String state;
    private Long progress;
    private String message;

    private Builder() {}

    /** Owner of a repository at GitHub: a user or an organization. */
    public Builder owner(String value) { this.owner = value; return this; }
    /** Name of a repository at GitHub. */
    public Builder name(String value) { this.name = value; return this; }
    /** Branch or tag that was checked out. */
    public Builder ref(String value) { this.ref = value; return this; }
    /**
     * {@code cloning} until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. If cloning has {@code failed}, the
     * next turn tries again.
     * <p>Values: {@code cloning}, {@code ready}, {@code failed}.
     */
    public Builder state(String value) { this.state = value; return this; }
    /** Progress of cloning in percent. Optional. */
    public Builder progress(long value) { this.progress = value; return this; }
    /** Reason why cloning has failed. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public SessionRepository build() { return new SessionRepository(owner, name, ref, state, progress, message); }
  }
}
