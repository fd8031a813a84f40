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
  /** Returns the metadata of the MCP endpoint. It does not exist in dev mode. */
  @get
  @route("/.well-known/oauth-protected-resource/api/v1/mcp")
  resource(): McpResourceMetadata | Problem;

  /** Returns the metadata of the OAuth server. RFC 8414 defines it. It exists only with built-in accounts. */
  @get
  @route("/.well-known/oauth-authorization-server/auth")
  server(): Record<unknown> | Problem;
}

@route("/auth")
@tag("Sign-in")
@useAuth(NoAuth)
@customRoutes
interface Applications {
  /** Registers a client of MCP. Fails with `invalid_client_metadata` or `invalid_redirect_uri`. */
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
