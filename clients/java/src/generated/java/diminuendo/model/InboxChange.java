// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of items that a request has changed.
 * @param changed Number of changed items.
 */
public record InboxChange(
    long changed) {}
