// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of a push.
 * @param commit The commit of the request, or its signed copy.
 * @param branch Branch at the server that has the commit.
 */
public record PushReceipt(
    String commit,
    String branch) {}
