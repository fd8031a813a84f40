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
    String commit) {}
