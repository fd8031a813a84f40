using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** Metadata of the MCP endpoint, as RFC 9728 defines it. */
model McpResourceMetadata {
  /** URL of the endpoint. */
  resource: string;

  /** Issuers at which clients sign in. */
  authorization_servers: string[];

  /** Scopes to request. */
  scopes_supported: string[];
}

/** Description of an OAuth client. Other fields of RFC 7591 are ignored. */
model ApplicationMetadata {
  /** Name on the consent page, which shows its first 80 characters. */
  client_name?: string | null;

  /** Addresses with `https`, with `http` on loopback, where any port matches, or with the scheme of an application. */
  redirect_uris: string[];
}

/** A registered OAuth client. It has no secret, and does not expire. */
model RegisteredApplication {
  /** ID of at most `oauthClientIdLength`. */
  client_id: string;

  ...ApplicationMetadata;
}

/** Request for the tokens of an application. */
model ApplicationTokenRequest {
  /** Kind of the proof. */
  grant_type: "authorization_code" | "refresh_token";

  /** ID of the registration, or URL of the client's metadata document. */
  client_id: string;

  /** Authorization code, which works once within 5 minutes. */
  @secret code?: string;

  /** Verifier of PKCE. Required with `code`. */
  @secret code_verifier?: string;

  /** Address that has received the code. */
  redirect_uri?: string;

  /** Latest refresh token. */
  @secret refresh_token?: string;

  /** Some of the allowed scopes, separated by spaces. By default all. */
  scope?: string;

  /** URL of the MCP endpoint. */
  resource?: string;
}

/** Tokens of an application. */
model ApplicationTokens {
  /** Token for `/api/v1/mcp`. Everything else rejects it with `AUTH_FAILED`. */
  @secret access_token: string;

  token_type: "Bearer";

  /** Lifetime of the access token, in seconds. */
  expires_in: Count;

  /** Token for the next request. */
  @secret refresh_token: string;

  /** Scopes of the access token, separated by spaces. */
  scope: string;
}

/** A token that an application gives up. */
model ApplicationTokenToRevoke {
  /** Refresh token or access token. */
  @secret token: string;
}

/** An authorization request of OAuth 2.1. */
model ConsentRequest {
  /** Query with which the application has opened the page `/authorize`. */
  query: string;
}

/** An application with its scopes, as people see it. */
model ApplicationSummary {
  /** Name that the application gives itself. */
  name: string;

  /** Host of its metadata document; null if it has registered itself. */
  publisher: string | null;

  /** Host or scheme of its redirect URI. */
  destination: string;

  /** Permissions that it requests, or was allowed. */
  scopes: string[];
}

/** Content of the consent page. */
model ConsentQuestion {
  ...ApplicationSummary;

  /** Address that reports a denial to the application. */
  denialUrl: string;
}

/** Consent of a person. */
model Consent {
  ...ConsentRequest;

  /** Tenant that the application may use. */
  @maxLength(64)
  tenantId: string;

  /** Requested scopes that it gets. It always gets `session:read`. */
  scopes: string[];
}

/** An application that a person has allowed. */
model AllowedApplication {
  /** ID of its sign-in. */
  id: string;

  ...ApplicationSummary;
  tenantId: TenantId;

  /** Time of the consent. */
  createdAt: Instant;

  /** Time of its last token. */
  updatedAt: Instant;
}

/** An application that a person revokes. */
model ApplicationToRevoke {
  /** ID of its sign-in. */
  @maxLength(100)
  id: string;
}

@tag("MCP")
@useAuth(NoAuth)
@customRoutes
interface McpDiscovery {
  /**
   * Returns the metadata of the MCP endpoint. It does not exist in dev mode.
   *
   * With an external identity provider, it names the issuers of `AUTH_URL`, of which clients take the first, and the scopes of
   * `AUTH_SCOPE`. The provider has to know the client, or let it register. A client in a web page needs its origin in `ALLOWED_ORIGINS`.
   *
   * A token for an audience of `AUTH_AUDIENCE` has all rights of the member. A token whose audience is only `PUBLIC_URL/api/v1/mcp` works
   * at that endpoint alone, with the permissions in its `scope` or `scp`. To issue such tokens, define the scopes `session:read`,
   * `session:create` and `session:write` at the provider, and add them to `AUTH_SCOPE`.
   */
  @get
  @route("/.well-known/oauth-protected-resource/api/v1/mcp")
  resource(): McpResourceMetadata | Problem;

  /**
   * Returns the metadata of the OAuth server. RFC 8414 defines it. It exists only with built-in accounts.
   *
   * Clients are public, and use PKCE. After a recent sign-in, the person allows `session:read`, and optionally `session:create` and
   * `session:write`. An access token lasts 10 minutes, has only those scopes that the member's role includes, and cannot use personal
   * credentials. The audit log shows the consent as `member.signed_in` with the method `application`, and the application's actions as the
   * member's.
   *
   * An application ends after 30 days without use, when the member is removed, and with whatever ends all of a person's sign-ins, such as a
   * new password or a restore. The tenant's rules for single sign-on and its maximum age apply. Revoking an application does not stop a
   * turn that it has started.
   *
   * A client registers itself, which stores nothing, or uses the https URL of its metadata document as its ID. The gateway fetches at most
   * 16 KiB of that document, without redirects, from public addresses and `SIGN_IN_PROVIDER_NETWORKS`. If it cannot reach the document,
   * post `{"redirect_uris": ["http://localhost/callback"]}` to `/auth/oauth/register`, and give the client the returned ID, for example
   * with `claude mcp add --client-id ID`.
   */
  @get
  @route("/.well-known/oauth-authorization-server/auth")
  server(): Record<unknown> | Problem;
}

@route("/auth")
@tag("Sign-in")
@useAuth(NoAuth)
@customRoutes
interface Applications {
  /**
   * Registers an MCP client. Fails with `invalid_client_metadata` or `invalid_redirect_uri`. A redirect URI needs `https`, `http` on
   * loopback, or the private scheme of an application, such as `vscode://`, which the consent page shows. Schemes of browsers and common
   * protocols, such as `javascript:` and `ssh:`, are rejected.
   */
  @post
  @route("/oauth/register")
  register(@body body: ApplicationMetadata): {
    @statusCode _: 201;
    @body body: RegisteredApplication;
  } | SignInFailure;

  /**
   * Returns the tokens of an application. After `invalid_grant`, the person has to allow it again. Using a code twice, or a refresh token 30
   * seconds after it was replaced, revokes the application.
   */
  @post
  @route("/oauth/token")
  token(@header contentType: "application/x-www-form-urlencoded", @body body: ApplicationTokenRequest): ApplicationTokens | SignInFailure;

  /** Revokes the application of a token. It also succeeds for an unknown token. */
  @post
  @route("/oauth/revoke")
  revokeToken(@header contentType: "application/x-www-form-urlencoded", @body body: ApplicationTokenToRevoke): OkResponse | SignInFailure;

  /** Checks the request of an application. Needs the cookie. */
  @post
  @route("/applications/request")
  describe(@body body: ConsentRequest): ConsentQuestion | SignInFailure;

  /** Allows an application. Needs the cookie of a recent sign-in that the tenant admits. */
  @post
  @route("/applications/allow")
  allow(@body body: Consent): {
    /** Address that passes the code to the application. */
    url: string;
  } | SignInFailure;

  /** Lists the caller's applications. Needs the cookie. */
  @get
  @route("/applications")
  list(): {
    /** The applications, the most recently used first. */
    applications: AllowedApplication[];
  } | SignInFailure;

  /** Revokes an application of the caller. Its tokens stop working at once. Needs the cookie. */
  @post
  @route("/applications/revoke")
  revoke(@body body: ApplicationToRevoke): SignOutResult | SignInFailure;
}
