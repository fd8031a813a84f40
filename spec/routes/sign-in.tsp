using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@tagMetadata(
  "Sign-in",
  #{
    description: "Access tokens for people with built-in accounts. A program signs in by the device flow; a browser has a cookie, and sends its `Origin`. Without built-in accounts, these paths do not exist. The paths below `/auth` for passwords, passkeys and second factors are those of Better Auth, and serve the gateway's own pages.",
  }
)
namespace Diminuendo;

/** Error of a sign-in. */
model SignInError {
  /** Kind of the error, such as `NOT_SIGNED_IN` or `VALIDATION_ERROR`. */
  code?: string;

  /** Human-readable error message. */
  message?: string;

  /** Kind of the error in the terms of OAuth, in place of `code`, in the device flow and for applications. */
  error?: string;

  /** Human-readable error message that belongs to `error`. */
  error_description?: string;
}

/** Error response of a sign-in. With status 429, `Retry-After` has the seconds to wait. */
@error
model SignInFailure {
  @body body: SignInError;
}

/** Request for the codes of the device flow. */
model DeviceCodeRequest {
  client_id: "diminuendo-cli";
}

/** Codes of the device flow. */
model DeviceCodes {
  /** Secret with which the program asks for its token. */
  @secret device_code: string;

  /** Code that the person compares in the browser. */
  user_code: string;

  /** Page at which the person enters the code. */
  verification_uri: string;

  /** The same page, with the code. */
  verification_uri_complete: string;

  /** Lifetime of the codes, in seconds. */
  expires_in: Count;

  /** Time to wait between requests for the token, in seconds. */
  interval: Count;
}

/** Request for the first refresh token. */
model DeviceTokenRequest {
  grant_type: "urn:ietf:params:oauth:grant-type:device_code";
  ...DeviceCodeRequest;

  /** The `device_code` of the codes. */
  @secret device_code: string;
}

/** First refresh token of a sign-in. */
model DeviceToken {
  token_type: "refresh_token";

  /** Token for `POST /auth/access-token`. */
  @secret refresh_token: string;
}

/** Proof of a sign-in. */
model SignInProof {
  /** Latest refresh token of a program. A browser sends its cookie instead. */
  @maxLength(200)
  @secret
  refreshToken?: string;
}

/** Request for an access token. */
model AccessTokenRequest {
  /** Tenant that the token opens. */
  @maxLength(64)
  tenantId: string;

  ...SignInProof;
}

/** An access token for one tenant. */
model AccessToken {
  /** Token for `Authorization: Bearer`. */
  @secret accessToken: string;

  /** Lifetime of the token, in seconds. */
  expiresIn: Count;

  /** Replaces the refresh token of the request. Absent if another request has just replaced that. */
  @secret refreshToken?: string;
}

/** A tenant of a person. */
model AccountTenant {
  tenantId: TenantId;

  /** Role of the person in the tenant. */
  role: string;

  /** Present if the sign-in is older than the tenant allows. */
  needsSignIn?: true;
}

/** The tenants of a person. */
model AccountTenants {
  /** Tenants that accept this kind of sign-in. */
  tenants: AccountTenant[];

  /** Present if further tenants require single sign-on. */
  needsSso?: true;
}

/** A browser or program in which a person is signed in. */
model AccountSession {
  /** ID of the sign-in. */
  id: string;

  /** Time of the sign-in. */
  createdAt: Instant;

  /** Time of its last renewal. */
  updatedAt: Instant;

  /** IP address of the client; empty if it is unknown. */
  address: string;

  /** `User-Agent` of the client; empty if it is unknown. */
  userAgent: string;

  /** Whether this is the caller. */
  isCurrent: boolean;
}

/** The sign-ins of a person. */
model AccountSessions {
  /** All sign-ins. After single sign-on, only those at the same provider. */
  sessions: AccountSession[];
}

/** Selects sign-ins to end. Without `id` and `others`, that is the caller's own. */
model SignOutRequest {
  /** ID of a sign-in. */
  @maxLength(100)
  id?: string;

  /** Selects all except the caller's own. */
  others?: true;

  ...SignInProof;
}

/** Result of ending sign-ins. */
model SignOutResult {
  /** Number of sign-ins that have ended. */
  ended: Count;
}

/** An invitation that a browser opens. */
model InvitationToOpen {
  /** Token in the link of the invitation. */
  @minLength(1)
  @maxLength(500)
  @secret
  token: string;

  /** If true, a new account may take the invited address from an account that has not confirmed it. */
  isNotMine?: boolean;
}

/** A valid invitation. */
model OpenedInvitation {
  success: true;

  /** Invited address; absent if the invitation is for anybody. */
  email?: string;

  /** Invited address, if it has an account already. */
  account?: string;
}

/** A single sign-on provider, as people see it. */
model AccountProvider {
  /** Tenant and name of the provider, such as `main.acme`. */
  id: string;

  tenantId: TenantId;

  /** Name of the company. */
  company: string;
}

/** Single sign-on providers. */
model AccountProviders {
  /** The providers. */
  providers: AccountProvider[];

  /** Whether there are providers that the page for signing in does not show. */
  hasOthers?: boolean;
}

/** A service with whose accounts people can sign in. */
enum SocialService {
  github,
  google,
  microsoft,
}

/** Services with whose accounts people can sign in. */
model SocialServices {
  /** The services. */
  services: SocialService[];

  /** Whether the caller also has a password. */
  hasPassword?: boolean;
}

/** Start of a sign-in at a service. */
model SocialSignInRequest {
  /** One of the services that the gateway offers. */
  provider: string;

  /** Page of the gateway that the browser returns to. */
  @minLength(1)
  @maxLength(2000)
  callbackURL: string;

  /** Page that it returns to after a failure, with the query parameters `error` and `service`. */
  @minLength(1)
  @maxLength(2000)
  errorCallbackURL?: string;
}

/** Next step of a sign-in at a service. */
model SocialSignInPage {
  /** Page of the service that the browser has to open. */
  url: string;
}

/** A service that opens an account. */
model SocialLink {
  provider: SocialService;
}

@route("/auth")
@tag("Sign-in")
@useAuth(NoAuth)
@customRoutes
interface SignIn {
  /** Begins the sign-in of a program. This is the device flow of RFC 8628, with JSON in place of forms. */
  @post
  @route("/device/code")
  deviceCode(@body body: DeviceCodeRequest): DeviceCodes | SignInFailure;

  /**
   * Completes the sign-in of a program. Repeat it while it fails with `authorization_pending`, and wait longer after `slow_down`. It succeeds
   * once.
   */
  @post
  @route("/device/token")
  deviceToken(@body body: DeviceTokenRequest): DeviceToken | SignInFailure;

  /** Lists the tenants of the caller. The refresh token stays valid. */
  @post
  @route("/tenants")
  tenants(@body body: SignInProof): AccountTenants | SignInFailure;

  /**
   * Returns an access token. It also replaces the refresh token: using the old one more than 30 seconds later ends the sign-in, with
   * `REFRESH_REUSED`. Fails with `NOT_A_MEMBER`, `SSO_REQUIRED` or `SIGN_IN_TOO_OLD` if the tenant does not admit the caller.
   *
   * Sign-ins, failed sign-ins and changes of an account are in the audit log of each of the person's tenants, with types that begin with
   * `member.`.
   *
   * The endpoints below `/auth` have rate limits. They count by account or credential where possible, so that people behind one IP address
   * do not lock each other out. All gateways of a cluster share the counts. Unless stated otherwise, a limit holds for each endpoint and
   * minute.
   *
   * - A sign-in can make 100 requests, including those for access tokens.
   * - An account accepts 20 different wrong passwords in an hour, and 10 wrong codes, device codes or current passwords in a minute. After
   *   10 wrong codes in a row at a sign-in, its codes are locked for 15 minutes, even if the password is reset by email.
   * - A recipient gets 3 emails that confirm an address or reset a password, and an IP address can request 300.
   * - An IP address can create 500 accounts with a password. It can make 2,000 requests that register an MCP client, or begin a sign-in by
   *   a provider, a passkey or the device flow.
   * - An IP address can send 10 invalid tokens, API keys, passwords, passkeys or reset links, and 100 invalid cookies or refresh tokens.
   *   Valid ones pass regardless. Beyond that limit, its passwords are checked one at a time, and at most 250 wait for their check.
   */
  @post
  @route("/access-token")
  accessToken(@body body: AccessTokenRequest): AccessToken | SignInFailure;

  /** Lists the sign-ins of the caller. Needs the cookie. */
  @get
  @route("/sessions")
  sessions(): AccountSessions | SignInFailure;

  /** Ends sign-ins. Their access tokens and connections end with them. */
  @post
  @route("/sessions/end")
  endSessions(@body body: SignOutRequest): SignOutResult | SignInFailure;

  /** Opens an invitation. For an hour, a cookie lets the browser create an account and accept it. Fails with `INVITATION_INVALID`. */
  @post
  @route("/invitation")
  openInvitation(@body body: InvitationToOpen): OpenedInvitation | SignInFailure;

  /** Accepts the opened invitation. Needs the cookies of the sign-in and of the invitation. Fails with `INVITATION_INVALID`. */
  @post
  @route("/accept")
  accept(@body body: {}): AcceptedInvitation | SignInFailure;

  /** Lists the offered single sign-on providers. */
  @get
  @route("/providers")
  providers(): AccountProviders | SignInFailure;

  /** Lists the caller's single sign-on providers. Needs the cookie. */
  @get
  @route("/providers/linked")
  linkedProviders(): AccountProviders | SignInFailure;

  /** Lists the offered services. */
  @get
  @route("/services")
  services(): SocialServices | SignInFailure;

  /** Lists the caller's services. Needs the cookie. */
  @get
  @route("/services/linked")
  linkedServices(): SocialServices | SignInFailure;

  /**
   * Begins a sign-in at a service. Fails with `PROVIDER_NOT_FOUND` if the gateway does not offer it.
   *
   * The gateway identifies a person by their ID at the service. Their address matters only at the first sign-in. An address that was
   * verified once may have changed hands, and only the service that manages it knows its current holder. Google manages Gmail and
   * Workspace. Microsoft manages work accounts other than guests, and `outlook.com`, `hotmail.com`, `live.com` and `msn.com`. GitHub
   * manages none. Of a person's addresses at GitHub, including private ones, the gateway takes the invited one, or else a verified one that
   * has an account, or else the primary one.
   *
   * - If no account has the address, the person needs an invitation link, or `SIGN_UP=open` and a verified address. Unless the service
   *   manages the address, they confirm it by email.
   * - If an account has confirmed the address by email and the service manages it, the sign-in opens that account. Otherwise the person
   *   signs in as before, and links the service at `/account`.
   * - The sign-in fails if the account belongs to another user of the service. It also fails if the account has only single sign-on,
   *   because the company then decides who signs in.
   *
   * An account with two-factor authentication is still asked for its code. An account that a service has created has no password and no
   * codes, but can add passkeys. Choosing the account at the service counts as a recent sign-in. The gateway keeps no token of the service.
   * Unlinking a service signs the person's other devices out, and an unconfirmed account loses its links when its password is reset by
   * email.
   */
  @post
  @route("/sign-in/social")
  signInAtService(@body body: SocialSignInRequest): SocialSignInPage | SignInFailure;

  /** Begins to link a service to the caller. Needs the cookie of a recent sign-in, or fails with `STEP_UP_REQUIRED`. */
  @post
  @route("/services/link")
  linkService(@body body: SocialSignInRequest): SocialSignInPage | SignInFailure;

  /** Unlinks a service from the caller. Needs the cookie of a recent sign-in. Fails with `LAST_LINK` unless a way to sign in remains. */
  @post
  @route("/services/unlink")
  unlinkService(@body body: SocialLink): {
    success: true;
  } | SignInFailure;
}
