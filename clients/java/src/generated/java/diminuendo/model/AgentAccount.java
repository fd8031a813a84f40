// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Sign-in state of an agent, as the agent reports it. A provider may still reject the key of an agent that is signed in.
 * @param signedIn False if the agent has neither a key nor a sign-in.
 * @param method The agent's name for its kind of sign-in, for example {@code ChatGPT Plus} or {@code Anthropic API key}. Optional.
 * @param email Email address of the account. Optional.
 * @param organization Organization of the account. Optional.
 */
public record AgentAccount(
    boolean signedIn,
    String method,
    String email,
    String organization) {}
