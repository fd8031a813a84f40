// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A method by which an agent's program signs in.
 * @param methodId The agent's ID of the method.
 * @param name Display name.
 */
public record AgentSignInMethod(
    String methodId,
    String name) {}
