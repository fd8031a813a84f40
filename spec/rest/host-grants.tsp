using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** One name or address with its port, such as `registry.example.com:443`. */
@minLength(1)
@maxLength(300)
scalar HostAndPort extends string;

/** Extent of a host grant: one session, or all sessions of a repository. */
union HostGrantScope {
  "session",
  "repository",
}

/** Request body for permitting a host. */
model NewHostGrant {
  host: HostAndPort;
  scope: HostGrantScope;
}

/** A host that a member has permitted in sandboxes. It ends with the membership, and is neither forked nor exported. */
model HostGrant {
  /** ID of the grant. */
  id: Uuid;

  ...NewHostGrant;

  /** With the scope `repository`: its name when the host was permitted. */
  repositoryName?: string;

  /** False while the operator's settings, or the restrictions of the session, exclude the host. */
  isActive: boolean;

  /** The member who has permitted the host. */
  createdBy: UserId;

  /** Time at which the host was permitted. */
  createdAt: Instant;
}

/** A page of host grants, ordered by host. */
model HostGrantPage is Page<HostGrant>;

/** The host grants of a session, and the caller's means to add one. */
model SessionHostAccess {
  /** The grants of the session, then those of its repository, each oldest first. */
  grants: HostGrant[];

  /** The scopes in which the caller can permit the given host, or hosts in general. */
  scopes: HostGrantScope[];

  /** The reason why `scopes` is empty, in plain text. */
  reason?: string;
}

/** A host grant in the journal. Auditors also see the host of a private session, because data can leave by it. */
model HostGrantEntry {
  /** ID of the grant. */
  grantId: Uuid;

  ...NewHostGrant;
}

/** Data of the journal's entries about host grants. Their subject is the session or the repository. */
@journalEntries
model HostGrantEntries {
  /** A member has permitted a host. */
  @withoutContent
  `host_grant.created`: HostGrantEntry;

  /** A member has revoked a host grant, or the gateway has done so for a removed member. */
  @withoutContent
  `host_grant.deleted`: HostGrantEntry;
}

/**
 * Hosts that the sandbox of a session reaches beyond `SANDBOX_HOSTS`, within the operator's `SANDBOX_GRANTABLE_HOSTS`. Each connection is
 * checked against the operator's setting. Under `public` or `*.example.com`, a permitted name that leads to a private address stays
 * rejected, and no grant reaches the gateway's machine. A revocation closes open connections within three seconds, on all gateways.
 *
 * In a session with a personal key, only its creator can permit hosts. Grants do not apply to sessions with an automation's `policy.hosts`
 * or with other people's code, nor to agents whose entry has `sandbox.hosts`.
 */
@route("/api/v1/sessions/{sessionId}/host-grants")
@tag("Sessions")
interface SessionHostGrants {
  /** Returns the host grants of a session and of its repository. */
  @summary("Returns permitted hosts")
  @get
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  read(
    @path sessionId: SessionId,

    /** Limits the answer to this host. */
    @query host?: HostAndPort,
  ): SessionHostAccess | Problem;

  /**
   * Permits a host for the session or its repository, also for running programs. The scope `repository` also needs `integration:manage`.
   * Fails with `FORBIDDEN` for an API key, because an agent may hold one, and with `CONFLICT` if the grant exists. Fails with
   * `INVALID_STATE` if the operator or the restrictions of the session exclude the host, if there is no repository, and beyond `hostGrants`.
   */
  @summary("Permits a host")
  @post
  @permission(Permission.sessionWrite, Permission.hostGrant)
  @sessionScoped
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.INVALID_STATE, ErrorCode.CONFLICT)
  create(@path sessionId: SessionId, ...IdempotentRequest, @body body: NewHostGrant): {
    @statusCode _: 201;

    @body body: HostGrant;
  } | Problem;

  /** Revokes a host grant with the scope `session`. New connections fail at once, and open ones are closed. */
  @summary("Revokes a host of a session")
  @delete
  @route("/{grantId}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND)
  delete(
    @path sessionId: SessionId,

    /** ID of the grant. */
    @path grantId: Uuid,
    ...IdempotentRequest,
  ): Deleted | Problem;
}

/** The host grants with the scope `repository`. They are created in a session, and deleted with their repository. */
@route("/api/v1/host-grants")
@tag("Repositories")
interface HostGrants {
  /** Lists the host grants of all repositories. */
  @summary("Lists repositories' permitted hosts")
  @get
  @permission(Permission.sessionRead)
  list(...PageRequest): HostGrantPage | Problem;

  /** Revokes a host grant of a repository. New connections fail at once, and open ones are closed. */
  @summary("Revokes a host of a repository")
  @delete
  @route("/{grantId}")
  @permission(Permission.integrationManage)
  @raises(ErrorCode.NOT_FOUND)
  delete(
    /** ID of the grant. */
    @path grantId: Uuid,
    ...IdempotentRequest,
  ): Deleted | Problem;
}

@requirements("rest")
enum HostGrantRules {
  /** A new tenant and its sessions have no host grants. Permitting a port of `localhost` fails with `INVALID_STATE`. */
  `REST-HOSTS-1`,
}
