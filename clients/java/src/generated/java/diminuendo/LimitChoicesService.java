// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#limitChoices}. */
public final class LimitChoicesService {
  private final Caller caller;

  LimitChoicesService(Caller caller) { this.caller = caller; }

  /**
   * Sets the caller's standing choice for a usage limit of an agent. It applies to their turns, except in the sessions of automations,
   * rooms, chats, comparisons and reviewers, which always wait.
   * <p><code>PUT /api/v1/agents/{agentType}/limit-choice</code>. Requires {@code session:write} and {@code session:create}.
   */
  public LimitChoice write(String agentType, LimitChoice body, CallOption... options) {
    return caller.fetch(LimitChoice.class, new Call("PUT", "/api/v1/agents/{agentType}/limit-choice", Call.Mode.KEYED, options, 200).path("agentType", agentType).json(body));
  }
}
