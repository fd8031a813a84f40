// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A commit of a session.
 * @param commit Full hash of a commit or tree.
 * @param subject First line of its message.
 */
public record CommitSummary(
    String commit,
    String subject) {}
