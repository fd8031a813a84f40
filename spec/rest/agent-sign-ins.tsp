using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** A method by which an agent's program signs in. */
model AgentSignInMethod {
  /** The agent's ID of the method. */
  methodId: string;

  /** Display name. */
  name: string;
}

alias AgentSignInPath = {
  /** ID of the sign-in. */
  @path signInId: Uuid;
};

/**
 * A sign-in of an agent's program at its provider.
 *
 * An agent can sign in if it sends or prints a link, but not by a method that needs a full terminal. It signs in within its sandbox, so
 * `SANDBOX_HOSTS` has to permit its provider. The gateway stores neither the link nor the code. Everyone in a session sees as whom
 * Claude Code or Codex is signed in.
 *
 * The gateway stores the files of a sign-in for all gateways of a cluster. On a disk, only the gateway's user can read them. For agents
 * other than Claude Code, Codex and Gemini CLI, it stores up to 32 text files from the home folder, with 256 KiB in all. A personal sign-in
 * fails if the agent keeps it elsewhere. Signing out applies from the next turn.
 *
 * A sign-in serves one person. Only the agent's program refreshes its tokens, in the session's copy. The gateway passes them on to the stored
 * sign-in and to the other sessions of that person. If the tokens expire within five minutes, sessions wait with their start or prompt
 * until one of them has refreshed, for up to 20 seconds each. If a provider rejects tokens that another session has replaced, the gateway
 * sends the prompt again within the same turn.
 */
model AgentSignIn {
  /** ID of the sign-in. */
  id: Uuid;

  agentType: AgentType;

  /** Progress of the sign-in: `starting` until the agent has a link, `waiting` until a person has used it. The other states are final. */
  status: "starting" | "waiting" | "complete" | "failed" | "cancelled";

  /** Methods that the agent offers. Empty until it has started. */
  methods: AgentSignInMethod[];

  /** The method in use. Absent until the agent has started, unless the request has named one. */
  methodId?: string;

  /** Link that a person has to open, with the scheme `https` or `http`. Present only while the status is `waiting`. */
  url?: string;

  /** The agent's instructions while the status is `waiting`, for example with a device code. If it is `failed`, the cause. */
  message?: string;

  /** True while the agent waits for a code that the linked page shows. */
  needsCode: boolean;

  /** Time at which the sign-in fails unless it has ended. */
  expiresAt: Instant;
}

const SignInStates = #{ property: "status", running: #["starting"], needsPerson: #["waiting"], final: #["complete", "failed", "cancelled"] };

/** Request to sign an agent in. */
model AgentSignInRequest {
  agentType: AgentType;

  /** One of the agent's methods; with another one the sign-in fails. Defaults to the first. */
  @minLength(1)
  @maxLength(256)
  methodId?: string;
}

/** A code that completes a sign-in. */
model AgentSignInCode {
  /** The code that the linked page shows. */
  @minLength(1)
  @maxLength(4096)
  @pattern("^[!-~]+$")
  @secret
  code: string;
}

/**
 * Sign-ins of an operator. In development mode, they serve all sessions of the developer's tenant that have no key or personal sign-in. On a
 * team's server, they become the caller's personal sign-ins, and fail with `FORBIDDEN` unless the caller is a member of their tenant.
 */
@route("/api/v1/agent-sign-ins")
@tag("Agents")
interface AgentSignIns {
  /**
   * Starts a sign-in of an agent's program. Wait until it has a `url`, and then until it has ended. It fails after
   * `agentSignInTimeout`, and if the agent has no sign-in. A running sign-in of the same agent on the same gateway is cancelled.
   */
  @post
  @forOperators
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND)
  start(@body body: AgentSignInRequest): {
    @statusCode _: 202;
    @body body: AgentSignIn;
  } | Problem;

  /** Returns a sign-in. Fails with `NOT_FOUND` once its gateway has ended, and some minutes after `expiresAt`. */
  @get
  @route("/{signInId}")
  @forOperators
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(SignInStates)
  read(...AgentSignInPath): AgentSignIn | Problem;

  /** Passes a code to the agent. Fails with `CONFLICT` unless `needsCode` is true. */
  @post
  @route("/{signInId}/code")
  @forOperators
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  sendCode(...AgentSignInPath, @body body: AgentSignInCode): AgentSignIn | Problem;

  /** Cancels a sign-in, and ends the agent's program. A sign-in that has ended stays unchanged. */
  @summary("Cancels a sign-in")
  @post
  @route("/{signInId}/cancel")
  @forOperators
  @raises(ErrorCode.NOT_FOUND)
  cancel(...AgentSignInPath): AgentSignIn | Problem;
}
