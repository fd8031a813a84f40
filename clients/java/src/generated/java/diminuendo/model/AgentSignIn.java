// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A sign-in of an agent's program at its provider.
 * @param id ID of the sign-in.
 * @param agentType Agent type: the name of an entry in the agent catalogue.
 * @param status Progress of the sign-in: {@code starting} until the agent has a link, {@code waiting} until a person has used it. The other states are final. Values: {@code starting}, {@code waiting}, {@code complete}, {@code failed}, {@code cancelled}.
 * @param methods Methods that the agent offers. Empty until it has started.
 * @param methodId The method in use. Absent until the agent has started, unless the request has named one. Optional.
 * @param url Link that a person has to open, with the scheme {@code https} or {@code http}. Present only while the status is {@code waiting}. Optional.
 * @param message The agent's instructions while the status is {@code waiting}, for example with a device code. If it is {@code failed}, the cause. Optional.
 * @param needsCode True while the agent waits for a code that the linked page shows.
 * @param expiresAt Time at which the sign-in fails unless it has ended.
 */
public record AgentSignIn(
    String id,
    String agentType,
    String status,
    List<AgentSignInMethod> methods,
    String methodId,
    String url,
    String message,
    boolean needsCode,
    Instant expiresAt) {}
