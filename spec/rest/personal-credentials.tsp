using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** An agent whose sign-in the gateway has stored. */
model SignedInAgent {
  agentType: AgentType;

  /** Time of the sign-in. The gateway does not know whether the provider still accepts it. */
  signedInAt: Instant;

  /** True on a team's server for a sign-in that version 0.4.0 or earlier has stored for all tenants. No session uses it. */
  isUnused?: boolean;
}

/** A page of signed-in agents, by agent type. */
model SignedInAgentPage is Page<SignedInAgent>;

/** Data of the journal's entries about the keys and sign-ins of members. Their subject is `members/{userId}`. */
@journalEntries
model PersonalCredentialEntries {
  /** A member has created or replaced a personal credential. */
  `personal_credential.changed`: {
    name: CredentialName;
  };

  /** A personal credential was deleted. */
  `personal_credential.deleted`: {
    name: CredentialName;
  };

  /** A member has started to sign in to an agent. */
  `personal_sign_in.started`: {
    agentType: AgentType;
  };

  /** A member has signed in to an agent. */
  `personal_sign_in.created`: {
    agentType: AgentType;
  };

  /** A member has signed out of an agent. */
  `personal_sign_in.deleted`: {
    agentType: AgentType;
  };
}

/**
 * The caller's own credentials in the tenant. In the caller's personal sessions they take precedence over those of the tenant and the
 * operator. They are deleted with the membership, and never exported.
 */
@route("/api/v1/me/credentials")
@tag("Credentials")
interface PersonalCredentials {
  /** Lists the caller's credentials by name. */
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): CredentialPage | Problem;

  /** Returns a credential of the caller without its value. Fails with `NOT_FOUND` if it does not exist. */
  @summary("Returns a personal credential")
  @get
  @route("/{name}")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND)
  read(@path name: CredentialName): Versioned<Credential> | NotModified | Problem;

  /**
   * Creates or replaces a credential of the caller. Agents that list its name in `personalCredentials` use it from their next turn on.
   * Fails with `INVALID_MESSAGE` beyond the limit `personalCredentials`.
   */
  @summary("Stores a personal credential")
  @put
  @route("/{name}")
  @permission(Permission.sessionCreate)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED
  )
  write(
    @path name: CredentialName,
    ...VersionedRequest,
    @body body: NewCredential,
  ): Versioned<Credential> | Created<Credential> | Problem;

  /** Deletes a credential of the caller. A running turn keeps its value until it ends. */
  @delete
  @route("/{name}")
  @permission(Permission.sessionRead)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path name: CredentialName, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}

/** Sign-ins of agent programs for the caller's personal sessions. Nobody else can see or answer them. */
@route("/api/v1/me/agent-sign-ins")
@tag("Agents")
interface PersonalSignIns {
  /**
   * Starts a sign-in of the caller at the provider of an agent. Wait until it has a `url`, and then until it has ended. It fails after
   * `agentSignInTimeout`, and if the agent has no sign-in that the gateway can store. A running sign-in of the caller on the same gateway
   * is cancelled.
   */
  @summary("Starts a personal sign-in")
  @post
  @expensive
  @permission(Permission.sessionCreate)
  @stepUp
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.AGENT_NOT_FOUND)
  start(@body body: AgentSignInRequest): {
    @statusCode _: 202;
    @body body: AgentSignIn;
  } | Problem;

  /** Returns a sign-in of the caller. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`. */
  @get
  @route("/{signInId}")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(SignInStates)
  read(...AgentSignInPath): AgentSignIn | Problem;

  /** Passes a code to the agent of the caller's sign-in. Fails with `CONFLICT` unless `needsCode` is true. */
  @summary("Passes a code to a personal sign-in")
  @post
  @route("/{signInId}/code")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  sendCode(...AgentSignInPath, @body body: AgentSignInCode): AgentSignIn | Problem;

  /** Cancels a sign-in of the caller. A sign-in that has ended stays unchanged. */
  @post
  @route("/{signInId}/cancel")
  @permission(Permission.sessionCreate)
  @raises(ErrorCode.NOT_FOUND)
  cancel(...AgentSignInPath): AgentSignIn | Problem;
}

@route("/api/v1/me/signed-in-agents")
@tag("Agents")
interface PersonalSignedInAgents {
  /** Lists the agents to which the caller has signed in. */
  @summary("Lists the caller's signed-in agents")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): SignedInAgentPage | Problem;

  /** Signs the caller out of an agent. Deletes the stored sign-in, without revoking it at the provider. */
  @delete
  @route("/{agentType}")
  @permission(Permission.sessionRead)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND)
  delete(@path agentType: AgentType, ...IdempotentRequest): Deleted | Problem;
}

/** The sign-in is now a personal one of the caller. */
model SignInClaimed {
  @statusCode _: 204;
}

@route("/api/v1/signed-in-agents")
@tag("Agents")
interface SignedInAgents {
  /**
   * Lists the sign-ins of an operator. In development mode, these are the gateway's, without those in the home folder of its user. On a
   * team's server, they are the unused ones, and the caller's personal ones of other agents.
   */
  @summary("Lists signed-in agents")
  @get
  @forOperators
  list(...PageRequest): SignedInAgentPage | Problem;

  /** Signs an agent out. Deletes the sign-in that the list has, without revoking it at the provider. */
  @delete
  @route("/{agentType}")
  @forOperators
  @raises(ErrorCode.NOT_FOUND)
  delete(@path agentType: AgentType, ...IdempotentRequest): Deleted | Problem;

  /**
   * Makes an unused sign-in the caller's personal one in their tenant. Fails with `FORBIDDEN` if the operators' journal shows that somebody
   * else has made it. Fails with `CONFLICT` if the caller has a personal sign-in of the agent, and in development mode.
   */
  @summary("Makes an unused sign-in personal")
  @post
  @route("/{agentType}/claim")
  @forOperators
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  claim(@path agentType: AgentType, ...IdempotentRequest): SignInClaimed | Problem;
}

/** Keys and sign-ins of members. */
@requirements("rest")
enum PersonalCredentialRules {
  /** Only its owner can see or change a personal credential, and no response contains its value. */
  `REST-PERSONAL-1`,

  /** Only the member who has started a personal sign-in can read, answer and cancel it. For others it does not exist. */
  `REST-PERSONAL-2`,

  /** In a session with `isPersonal`, a turn of anybody but its creator fails with `FORBIDDEN`. */
  `REST-PERSONAL-3`,
}
