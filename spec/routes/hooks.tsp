using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@tagMetadata(
  "Incoming hooks",
  #{ description: "Requests that other services send to the gateway. They have a secret URL or a signature in place of a token." }
)
namespace Diminuendo;

/** The request of another service. */
model HookRequest {
  @header contentType: "*/*";

  /** JSON, a form or text, of at most 1 MiB. */
  @body body: bytes;
}

/** The request was handled. The text is empty, or answers the service's test of the URL, or says why no run was started. */
model HookHandled {
  @header contentType: "text/plain";

  @body body: string;
}

/** The run is stored, or an earlier copy of the request has started it. */
model HookAccepted {
  @statusCode _: 202;
}

/** The signature is wrong or too old, or the tenant has no connection with a signing secret. */
model HookRejected {
  @statusCode _: 401;
}

@route("/hooks")
@tag("Incoming hooks")
@useAuth(NoAuth)
@customRoutes
interface IncomingHooks {
  /**
   * Starts a run of an automation. The request is signed as the `scheme` of the webhook trigger requires. A repeated delivery starts another
   * run only if the first has failed. Fails with `INVALID_STATE` if the automation is paused, and with `RATE_LIMITED` if its queue is full.
   */
  @post
  @route("/{automationId}/{secret}")
  @raises(ErrorCode.NOT_FOUND, ErrorCode.AUTH_FAILED, ErrorCode.INVALID_STATE, ErrorCode.INVALID_JSON, ErrorCode.RATE_LIMITED)
  automation(
    @path automationId: AutomationId,

    /** Last part of the automation's webhook URL. */
    @secret @path secret: string,

    /** Marks repetitions of a request, if its signature has no ID of the delivery. */
    @header("Idempotency-Key") idempotencyKey?: string,

    ...HookRequest,
  ): HookAccepted | HookHandled | Problem;

  /** Receives events and interactions from Slack. Slack defines their bodies and signatures. */
  @post
  @route("/slack/{tenantId}")
  slack(@path tenantId: TenantId, ...HookRequest): HookHandled | HookRejected | Problem;

  /** Receives issues and comments from Linear. Linear defines their bodies and signatures. */
  @post
  @route("/linear/{tenantId}")
  linear(@path tenantId: TenantId, ...HookRequest): HookHandled | HookRejected | Problem;
}
