// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#agents}. */
public final class AgentsService {
  private final Caller caller;

  AgentsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the agents available for new sessions.
   * <p>{@code GET /api/v1/agents}. Requires {@code session:read}.
   */
  public AgentPage list(AgentsListParams params, CallOption... options) {
    return caller.fetch(AgentPage.class, new Call("GET", "/api/v1/agents", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the agents available for new sessions.
   * <p>{@code GET /api/v1/agents}. Requires {@code session:read}.
   */
  public AgentPage list(CallOption... options) {
    return caller.fetch(AgentPage.class, new Call("GET", "/api/v1/agents", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/agents}, and loads the pages on demand. */
  public Items<Agent> listAll(AgentsListParams params, CallOption... options) {
    return new Items<>(caller, Agent.class, () -> new Call("GET", "/api/v1/agents", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/agents}, and loads the pages on demand. */
  public Items<Agent> listAll(CallOption... options) {
    return new Items<>(caller, Agent.class, () -> new Call("GET", "/api/v1/agents", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns an agent.
   * <p><code>GET /api/v1/agents/{agentType}</code>. Requires {@code session:read}.
   */
  public Agent read(String agentType, CallOption... options) {
    return caller.fetch(Agent.class, new Call("GET", "/api/v1/agents/{agentType}", Call.Mode.PLAIN, options, 200).path("agentType", agentType));
  }

  /**
   * Returns the modes and options that an agent offers, with the values of a new session. Starts the agent with the credentials of the
   * caller, else the tenant, which takes up to 25 seconds, and keeps the result for ten minutes. Sends no prompt.
   * <p><code>GET /api/v1/agents/{agentType}/settings</code>. Requires {@code session:create}.
   */
  public AgentSettings settings(String agentType, CallOption... options) {
    return caller.fetch(AgentSettings.class, new Call("GET", "/api/v1/agents/{agentType}/settings", Call.Mode.PLAIN, options, 200).path("agentType", agentType));
  }

  /**
   * Tests whether an agent can be used. Sends a short prompt to its program or its model, with the credentials of the caller, else the
   * tenant. The provider charges for that prompt. It costs credits only if the key proxy counts its tokens. Takes up to 25 seconds.
   * <p><code>POST /api/v1/agents/{agentType}/check</code>. Requires {@code session:create}.
   */
  public AgentCheck check(String agentType, CallOption... options) {
    return caller.fetch(AgentCheck.class, new Call("POST", "/api/v1/agents/{agentType}/check", Call.Mode.PLAIN, options, 200).path("agentType", agentType));
  }

  /**
   * Adds or replaces an agent of the tenant. Running agents are shut down after their turn. Fails with {@code CONFLICT} for the type of a built-in
   * agent or one of the operator. A program requires a working sandbox or development mode, else the request fails with {@code FORBIDDEN}.
   * <p>While the budget has a hard limit, a new agent also requires {@code billing:write}, unless the budget has its price or {@code rejectUncovered}.
   * <p><code>PUT /api/v1/agents/{agentType}</code>. Requires {@code credential:manage}.
   */
  public Agent write(String agentType, NewAgent body, CallOption... options) {
    return caller.fetch(Agent.class, new Call("PUT", "/api/v1/agents/{agentType}", Call.Mode.PLAIN, options, 200, 201).path("agentType", agentType).json(body));
  }

  /**
   * Deletes an agent of the tenant with its MCP servers. Its credentials stay. Its price is removed if the caller has {@code billing:write}, and
   * otherwise applies to the next agent of that type. Its sessions stay readable, and their next turns fail with {@code AGENT_NOT_FOUND}.
   * Fails with {@code CONFLICT} for a built-in agent or one of the operator, and while a project, automation, integration, room or automatic
   * review uses it.
   * <p><code>DELETE /api/v1/agents/{agentType}</code>. Requires {@code credential:manage}.
   */
  public void delete(String agentType, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/agents/{agentType}", Call.Mode.KEYED, options, 204).path("agentType", agentType));
  }
}
