using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Agents", #{ description: "The agent catalogue: agents that sessions can be created with.", `x-position`: 40 })
namespace Diminuendo;

/** A page of the agent catalogue, sorted by agent type. */
model AgentPage is Page<Agent>;

/** Result of testing an agent. */
model AgentCheck {
  /** True if the agent answered. */
  ready: boolean;

  /** Error code of the failure. Absent if the agent answered. */
  code?: ErrorCode;

  /**
   * Cause of the failure, and what to do. Absent if the agent answered. May quote an agent's program, without secrets. For a language
   * model it never quotes the answer of the endpoint.
   */
  message?: string;

  /** Sign-in state. Absent if the agent reports none. */
  account?: AgentAccount;

  /** Duration of the test in milliseconds. */
  durationMs: Count;
}

@route("/api/v1/agents")
@tag("Agents")
interface Agents {
  /** Lists the agents available for new sessions. */
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): AgentPage | Problem;

  /**
   * Returns the modes and options that an agent offers, with the values of a new session. Starts the agent with the credentials of the
   * caller, else the tenant, which takes up to 25 seconds, and keeps the result for ten minutes. Sends no prompt.
   */
  @get
  @route("/{agentType}/settings")
  @expensive
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.AGENT_NOT_FOUND, ErrorCode.AGENT_UNAVAILABLE)
  settings(@path agentType: AgentType): AgentSettings | Problem;

  /**
   * Tests whether an agent can be used. Sends a short prompt to its program or its model, with the credentials of the caller, else the
   * tenant. The provider charges for that prompt; the tenant's credits are not used. Takes up to 25 seconds.
   */
  @post
  @route("/{agentType}/check")
  @expensive
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.AGENT_NOT_FOUND)
  check(@path agentType: AgentType): AgentCheck | Problem;
}
