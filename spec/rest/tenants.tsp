using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Tenants", #{ description: "Tenants, as the operators of the gateway manage them." })
namespace Diminuendo;

/** Display name of a tenant. It has no control characters, and no white space at its ends. */
@minLength(1)
@maxLength(100)
@pattern("^[^\\x00-\\x20\\x7f-\\x9f]([^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\x9f])?$")
scalar TenantName extends string;

/** Text about a tenant that only operators see, for example the reason of a suspension. */
@maxLength(2000)
scalar TenantNote extends string;

/** State of a tenant. */
enum TenantState {
  /** Can be used. */
  active,

  /** Requests fail with `TENANT_SUSPENDED`, and nothing runs. The data is kept. */
  suspended,

  /** Requests fail with `TENANT_ARCHIVED`, and nothing runs. The data is kept. */
  archived,

  /** The data is being removed. */
  purging,

  /** The data was removed. The ID cannot be used again. */
  purged,
}

/** Numbers about the data of a tenant. */
model TenantTotals {
  /** Number of members. */
  members: Count;

  /** Number of sessions, including archived ones. */
  sessions: Count;

  /** Number of uploaded files. */
  files: Count;

  /** Size of the uploaded files in bytes. */
  fileBytes: Count;
}

/** Progress of a purge. */
model PurgeProgress {
  /** Name of the step that is running, for example `sessions`. New versions of the gateway add steps. */
  step: string;

  /** Reason for which the last attempt of the step failed. The gateway repeats it. Absent if it did not fail. */
  error?: string;
}

/** A tenant as operators see it. It contains nothing that the tenant's people or agents wrote. */
model Tenant {
  id: TenantId;

  /** Display name. It is the ID until an operator changes it, and once a purge has started. */
  name: TenantName;

  /** Empty if there is none. */
  note: TenantNote;

  state: TenantState;

  /** Names of the flags that are on for the tenant. */
  flags: FlagName[];

  /** For a purged tenant, the data that was removed. Absent if the tenant's database cannot be read. */
  totals?: TenantTotals;

  /** Present while the state is `purging`. */
  purge?: PurgeProgress;

  /** Time at which the tenant was created, or first used. */
  createdAt: Instant;

  /** Time at which the tenant got its state. */
  stateChangedAt: Instant;
}

/** A page of tenants, ordered by ID. */
model TenantPage is Page<Tenant>;

/** Request body for creating a tenant. */
model NewTenant {
  id: TenantId;

  /** Display name. The ID by default. */
  name?: TenantName;

  /** Empty by default. */
  note?: TenantNote;
}

/** Request body for changing a tenant. Omitted fields stay unchanged. */
model TenantPatch {
  name?: TenantName;
  note?: TenantNote;
}

/** Request body for purging a tenant. */
model TenantPurge {
  /** The current name of the tenant, as a confirmation. */
  name: TenantName;
}

/** Link by which the first member joins a tenant as its owner. */
model OwnerInvitation {
  /** URL to pass on. It works once. */
  @secret link: string;

  /** Time at which the link stops working. */
  expiresAt: Instant;
}

/** Authority of the caller above tenants. */
model OperatorStatus {
  /** Whether the caller can use the endpoints for operators. */
  isOperator: boolean;
}

/**
 * Tenants, for the operators of the gateway. Operators are the users named in `OPERATORS`, and those who were invited as operators. Their
 * authority does not depend on the tenant in their token, and gives them no access to the data of any tenant.
 */
@tag("Tenants")
interface Tenants {
  /** Lists the tenants, including those that a token has created. */
  @summary("Lists tenants")
  @get
  @route("/api/v1/tenants")
  @forOperators
  list(
    ...PageRequest,

    /** State of the tenants. All by default. */
    @query state?: TenantState,
  ): TenantPage | Problem;

  /** Creates a tenant without members. Fails with `CONFLICT` if a tenant has or had the ID, in whatever case. */
  @post
  @route("/api/v1/tenants")
  @forOperators
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFLICT)
  create(...IdempotentRequest, @body body: NewTenant): Created<Tenant> | Problem;

  /** Returns a tenant. Its `ETag` changes with its name, note and state. */
  @get
  @route("/api/v1/tenants/{tenantId}")
  @forOperators
  @raises(ErrorCode.NOT_FOUND)
  @longRunning(#{ property: "state", running: #["purging"], final: #["active", "suspended", "archived", "purged"] })
  read(@path tenantId: TenantId): Versioned<Tenant> | NotModified | Problem;

  /** Changes the name or the note of a tenant. Fails with `CONFLICT` once a purge has started. */
  @patch(#{ implicitOptionality: false })
  @route("/api/v1/tenants/{tenantId}")
  @forOperators
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED
  )
  @fixedFields("state")
  update(@path tenantId: TenantId, ...VersionedRequest, ...IdempotentRequest, @body body: TenantPatch): Versioned<Tenant> | Problem;

  /**
   * Creates the link for the first owner of a tenant, in place of earlier ones. Fails with `CONFLICT` if the tenant has members, who decide
   * themselves who joins, or if it is not active.
   */
  @summary("Invites a tenant's first owner")
  @post
  @route("/api/v1/tenants/{tenantId}/invitation")
  @forOperators
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  invite(@path tenantId: TenantId): OwnerInvitation | Problem;

  /**
   * Suspends a tenant. Its connections close, its running turns stop, and its agents end. Jobs, automations, webhooks, integrations and
   * queued turns wait until it is resumed. Fails with `CONFLICT` once a purge has started.
   *
   * When the request returns, nothing runs in the tenant at any gateway. API keys, signed links and incoming webhooks fail like all
   * requests, and retention removes nothing. Operators can still manage tenants if their own is suspended, and `diminuendo operator invite`
   * also works for a suspended or archived tenant.
   */
  @post
  @route("/api/v1/tenants/{tenantId}/suspend")
  @forOperators
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  suspend(@path tenantId: TenantId, ...IdempotentRequest): Versioned<Tenant> | Problem;

  /** Resumes a suspended or archived tenant. Work that has waited continues. Fails with `CONFLICT` once a purge has started. */
  @post
  @route("/api/v1/tenants/{tenantId}/resume")
  @forOperators
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  resume(@path tenantId: TenantId, ...IdempotentRequest): Versioned<Tenant> | Problem;

  /**
   * Archives a tenant. It stops like a suspended one, but its clients are asked not to retry. Fails with `CONFLICT` from the start of a
   * purge.
   */
  @post
  @route("/api/v1/tenants/{tenantId}/archive")
  @forOperators
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  archive(@path tenantId: TenantId, ...IdempotentRequest): Versioned<Tenant> | Problem;

  /**
   * Permanently removes all data of a tenant. The purge continues in the background, also after a restart, until the state is `purged`. Fails
   * with `INVALID_MESSAGE` if `name` is not that of the tenant. On a gateway with its own accounts, fails with `CONFLICT` for the tenant in
   * the caller's token.
   *
   * The tenant is closed at once. Its data is removed from the data folders, the configuration store, PostgreSQL, the bucket and Podium.
   * While the embedded Concordance rewrites its files, requests of other tenants for configuration wait, and fail after 30 seconds.
   *
   * - The tenant's ID and totals remain, so that nobody can use the ID again. So do the entries about it in the operators' journal.
   * - Backups, the data that a restore has replaced, the gateway's log, and whatever was sent to other services remain.
   * - With `DATABASE_URL`, the data folder of a gateway that is not running remains until its next start. Deleted rows remain in
   *   PostgreSQL's files until `VACUUM` and the write-ahead log have reused the space.
   * - A separate Concordance cluster keeps the names of the deleted keys, and their earlier values until its change log has dropped them.
   *   Concordance's command `erase` removes both from a single node.
   */
  @post
  @route("/api/v1/tenants/{tenantId}/purge")
  @forOperators
  @stepUp
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  purge(@path tenantId: TenantId, ...IdempotentRequest, @body body: TenantPurge): {
    @statusCode _: 202;
    @body body: Tenant;
  } | Problem;

  /**
   * Returns whether the caller is an operator.
   *
   * An invited operator who is removed from the tenant of their link loses the authority, even if they join again. Another role, or the
   * purge of that tenant, does not end it.
   */
  @summary("Returns the operator status")
  @get
  @route("/api/v1/me/operator")
  @permission(Permission.sessionRead)
  readOperatorStatus(): OperatorStatus | Problem;
}
