// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The running turn of a session.
 * @param turnId Turn ID, assigned by the gateway.
 * @param startedAt Start of the turn, in Unix milliseconds.
 * @param text Text that the agent has written in this turn, up to {@code lastSeq}.
 * @param separatedText The same text for display, as in {@code HistoryMessage}. Absent if it equals {@code text}. Optional.
 * @param retry Current wait for the agent's model, as reported by {@code agent.retrying}. Absent if the agent is not waiting. Optional.
 */
public record ActiveTurn(
    String turnId,
    long startedAt,
    String text,
    String separatedText,
    ModelRetry retry) {}
