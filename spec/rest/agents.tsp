using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Agents", #{ description: "The agent catalogue: agents that sessions can be created with." })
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

/** Request body for adding or replacing an agent. Other fields, such as `passEnv` and `sandbox`, fail with `INVALID_MESSAGE`. */
model NewAgent {
  ...AgentDefinition;

  /**
   * Key of the model's endpoint. It is stored as the credential that `apiKey` names, by default `AGENT_{TYPE}_KEY`, and never returned.
   */
  @minLength(1)
  @maxLength(16384)
  @secret
  key?: string;

  /** Secrets by `CredentialName`. They are stored as credentials, added to `credentials`, and never returned. */
  keys?: Record<AgentSecret>;

  /** Price of the agent's turns, which is stored in `prices` of the budget. Requires `billing:write`. Without it, a stored price stays. */
  pricing?: AgentPricing;

  /**
   * True to test the agent with its new keys first, which takes up to 25 seconds and requires `session:create`. If it does not answer, the
   * request fails with `CONFLICT` and stores nothing.
   */
  test?: boolean;
}

/** Data of the journal's entries about the agents of a tenant. Their subject is `agents/{agentType}`. */
@journalEntries
model AgentEntries {
  /** An agent was added or replaced. */
  `agent.changed`: {
    agentType: AgentType;
  };

  /** An agent was deleted. */
  `agent.deleted`: {
    agentType: AgentType;
  };
}

@route("/api/v1/agents")
@tag("Agents")
interface Agents {
  /** Lists the agents available for new sessions. */
  @summary("Lists agents")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): AgentPage | Problem;

  /** Returns an agent. */
  @get
  @route("/{agentType}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.AGENT_NOT_FOUND)
  read(@path agentType: AgentType): Versioned<Agent> | NotModified | Problem;

  /**
   * Returns the modes and options that an agent offers, with the values of a new session. Starts the agent with the credentials of the
   * caller, else the tenant, which takes up to 25 seconds, and keeps the result for ten minutes. Sends no prompt.
   */
  @summary("Returns an agent's modes and options")
  @get
  @route("/{agentType}/settings")
  @expensive
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.AGENT_NOT_FOUND, ErrorCode.AGENT_UNAVAILABLE)
  settings(@path agentType: AgentType): AgentSettings | Problem;

  /**
   * Tests whether an agent can be used. Sends a short prompt to its program or its model, with the credentials of the caller, else the
   * tenant. The provider charges for that prompt. It costs credits only if the key proxy counts its tokens. Takes up to 25 seconds.
   */
  @post
  @route("/{agentType}/check")
  @expensive
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.AGENT_NOT_FOUND)
  check(@path agentType: AgentType): AgentCheck | Problem;

  /**
   * Adds or replaces an agent of the tenant. Running agents are shut down after their turn. Fails with `CONFLICT` for the type of a built-in
   * agent or one of the operator. A program requires a working sandbox or development mode, else the request fails with `FORBIDDEN`.
   *
   * While the budget has a hard limit, a new agent also requires `billing:write`, unless the budget has its price or `rejectUncovered`.
   */
  @put
  @route("/{agentType}")
  @permission(Permission.credentialManage)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  write(@path agentType: AgentType, ...VersionedRequest, @body body: NewAgent): Versioned<Agent> | Created<Agent> | Problem;

  /**
   * Deletes an agent of the tenant with its MCP servers. Its credentials stay. Its price is removed if the caller has `billing:write`, and
   * otherwise applies to the next agent of that type. Its sessions stay readable, and their next turns fail with `AGENT_NOT_FOUND`.
   * Fails with `CONFLICT` for a built-in agent or one of the operator, and while a project, automation, integration, room or automatic
   * review uses it.
   */
  @summary("Deletes an agent")
  @delete
  @route("/{agentType}")
  @permission(Permission.credentialManage)
  @stepUp
  @raises(
    ErrorCode.STEP_UP_REQUIRED, ErrorCode.AGENT_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  delete(@path agentType: AgentType, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}

/** Agents that tenants add. */
@requirements("rest")
enum TenantAgentRules {
  /**
   * An agent that a tenant has added is listed as `editable`, and sessions can be created with it until it is deleted. No response contains
   * its keys. Other agents can be neither replaced nor deleted.
   */
  `REST-TENANT-AGENT-1`,
}
