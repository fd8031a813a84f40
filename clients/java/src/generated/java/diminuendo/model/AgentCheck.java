// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of testing an agent.
 * @param ready True if the agent answered.
 * @param code Error code of the failure. Absent if the agent answered. See {@link ErrorCode}. Optional.
 * @param message Cause of the failure, and what to do. Absent if the agent answered. May quote an agent's program, without secrets. For a language
 * model it never quotes the answer of the endpoint. Optional.
 * @param account Sign-in state. Absent if the agent reports none. Optional.
 * @param durationMs Duration of the test in milliseconds.
 */
public record AgentCheck(
    boolean ready,
    String code,
    String message,
    AgentAccount account,
    long durationMs) {}
