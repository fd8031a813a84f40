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

  /** Cause of the failure, and what to do. Never quotes the answer of a model's endpoint. Absent if the agent answered. */
  message?: string;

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
   * Tests whether an agent can be used. Starts its program, or sends a short request to its model, with the credentials of the tenant.
   * Takes up to 25 seconds.
   */
  @post
  @route("/{agentType}/check")
  @expensive
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.AGENT_NOT_FOUND)
  check(@path agentType: AgentType): AgentCheck | Problem;
}
