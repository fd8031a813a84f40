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
    String message) {}
