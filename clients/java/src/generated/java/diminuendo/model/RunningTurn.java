// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The running turn of a session, without its text.
 * @param turnId Turn ID, assigned by the gateway.
 * @param startedAt Start of the turn, in Unix milliseconds.
 */
public record RunningTurn(
    String turnId,
    long startedAt) {}
