using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** The request was accepted. The preparation runs in the background. */
model PreparationAccepted {
  @statusCode _: 204;
}

@route("/api/v1/prepared-session")
@tag("Sessions")
interface PreparedSession {
  /**
   * Prepares the session that the caller is about to create. Call it while a person types the first task. The server may clone the
   * repository and start the agent in the background, but runs no program of the repository unless `prepareSetup` is true. Fails as
   * creating the session would.
   *
   * A user has one prepared session, which nobody can see. A request with the same fields keeps it for another `preparedSessionLifetime`,
   * and one with other fields replaces it. The user's next new session with the same fields takes it over, unless the repository or the
   * tenant's settings have changed meanwhile. That session may have events and a running agent when it is created. `name`, `branchHint`,
   * `metadata` and `visibility` are only checked here: those of the creation apply.
   *
   * No clone is made in advance for a pull request or a remote of a folder. Neither the agent nor the set-up command starts if the task has
   * MCP servers, or if the repository has files that can start programs. A restart of the gateway discards the prepared session. An agent
   * that has already started may miss a later edit of its settings in the user's home folder.
   */
  @summary("Prepares a session")
  @put
  @permission(Permission.sessionCreate, Permission.sessionWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.INVALID_STATE,
    ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.INTEGRATION_NOT_CONNECTED, ErrorCode.INTEGRATION_REFUSED,
    ErrorCode.INTEGRATION_UNAVAILABLE
  )
  prepare(@body body: NewSession): PreparationAccepted | Problem;

  /** Discards the caller's prepared session before it expires. Also succeeds if there is none. */
  @summary("Discards the prepared session")
  @delete
  @permission(Permission.sessionCreate)
  discard(...IdempotentRequest): Deleted | Problem;
}

/** Rules for prepared sessions. */
@requirements("rest")
enum PreparedSessionRules {
  /** Preparing a session fails as creating it would, and lists no session. A session that is created afterwards has its own name. */
  `REST-PREPARE-1`,
}
