// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The repository that a session began with.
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
