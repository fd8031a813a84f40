using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Sign-in providers", #{ description: "Single sign-on (SSO) with OpenID Connect providers." })
namespace Diminuendo;

/** Name of a single sign-on provider, chosen by the caller. Part of its redirect URL. */
@minLength(1)
@maxLength(64)
@pattern("^[a-z][a-z0-9_-]*$")
scalar SignInProviderName extends string;

/** Name of a company on the sign-in page, for example `Acme`. */
@minLength(1)
@maxLength(100)
scalar CompanyName extends string;

/** HTTP URL of an OpenID Connect issuer, without query and fragment. */
@maxLength(500)
@pattern("^https?://[^\\s?#]+$")
scalar IssuerUrl extends string;

/** ID by which an application is registered at an issuer. */
@minLength(1)
@maxLength(500)
scalar ClientId extends string;

/** An OpenID Connect provider for single sign-on (SSO). */
model SignInProvider {
  name: SignInProviderName;

  /** Name on the sign-in page. */
  company: CompanyName;

  /** The provider's issuer. */
  issuer: IssuerUrl;

  /** ID of the gateway at the provider. */
  clientId: ClientId;

  /** Role of people who sign in for the first time. Absent if they need an invitation. */
  role?: RoleName;

  /**
   * Email domains that the operator has confirmed for the tenant. Only people with an address in one of them can sign in through the
   * provider.
   */
  domains: string[];

  /** Redirect URL to register at the provider. */
  @minLength(1)
  @maxLength(2000)
  redirectUrl: string;
}

/** A page of single sign-on providers, by name. */
model SignInProviderPage is Page<SignInProvider>;

/** Request body for creating or replacing a single sign-on provider. */
model NewSignInProvider {
  /** Name on the sign-in page. By default the name of the provider. */
  company?: CompanyName;

  /** The provider's issuer. The gateway finds its endpoints by OpenID Connect Discovery. */
  issuer: IssuerUrl;

  /** ID of the gateway at the provider. */
  clientId: ClientId;

  /**
   * Secret of the gateway at the provider. It is stored encrypted and never returned. Can be omitted if the provider exists with this
   * issuer and client ID: it then keeps its secret.
   */
  @minLength(1)
  @maxLength(2000)
  @secret
  clientSecret?: string;

  /** Role of people who sign in for the first time. The caller must have all of its permissions. By default, people need an invitation. */
  role?: RoleName;
}

/** Data of the journal's entries about single sign-on providers. Their subject is `sign-in-providers/{name}`. */
@journalEntries
model SignInProviderEntries {
  /** A single sign-on provider was created. */
  `sign_in_provider.created`: {};

  /** A single sign-on provider was changed. */
  `sign_in_provider.changed`: {};

  /** A single sign-on provider was deleted. */
  `sign_in_provider.deleted`: {};
}

@route("/api/v1/sign-in-providers")
@tag("Sign-in providers")
interface SignInProviders {
  /** Lists the tenant's single sign-on (SSO) providers by name. */
  @summary("Lists single sign-on providers")
  @get
  @permission(Permission.tenantAdmin)
  list(...PageRequest): SignInProviderPage | Problem;

  /** Returns a single sign-on provider. Fails with `NOT_FOUND` if it does not exist. */
  @get
  @route("/{name}")
  @permission(Permission.tenantAdmin)
  @raises(ErrorCode.NOT_FOUND)
  read(@path name: SignInProviderName): Versioned<SignInProvider> | NotModified | Problem;

  /**
   * Creates or replaces a single sign-on provider. The gateway asks the provider first, and fails with `INVALID_MESSAGE` if it does not answer as
   * an OpenID Connect provider or rejects client ID or secret. With another issuer, all sessions that began there end. Fails with
   * `CONFLICT` if people have no accounts at the gateway.
   *
   * A single sign-on opens only the provider's tenant. On a gateway with several tenants, the sign-in page asks for the work address to
   * find the provider. A person has 10 minutes at the provider. The ID token must be signed with a published key, so HS256 does not work.
   * UserInfo may be JSON or signed, and neither may be encrypted. Clocks may differ by 30 seconds.
   *
   * - The address is `email` of the UserInfo endpoint or the ID token, or else `upn`, or in Entra `preferred_username`. At Google, only
   *   Workspace accounts are accepted.
   * - The time of the sign-in is `auth_time` of the ID token. Google never asks a person to sign in again, so each sign-in there counts as
   *   recent.
   * - A second factor is reported by `amr` with `mfa`, or with two kinds of factors such as `pwd` and `otp`. It can also be reported by
   *   `acr` with a level from `2` to `4`, `phr`, `phrh`, or the multi-factor value of Okta, AD FS, PAPE or REFEDS. A person who has
   *   two-factor authentication at the gateway needs it for actions that require a recent sign-in.
   *
   * The gateway identifies a person by `sub`. If the issuer's URL changes, people keep their accounts as long as `sub` and the verified
   * address stay the same. The address matters at the first sign-in:
   *
   * - An invited person gets the role of the invitation, and needs its link only if the provider reports the address as unverified.
   * - An existing account opens if the provider reports the address as verified, by `email_verified` or in Entra by `xms_edov`. If that
   *   account has not confirmed the address by email, the person first signs in as before, and continues at `/account`.
   * - If the account belongs to another user of the provider, the sign-in fails with `ADDRESS_TAKEN`, even if that provider was deleted.
   *
   * An address that changes at the provider changes at the next single sign-on, unless another account has it, or it is unverified while
   * the old one was confirmed. If the account has a password, the new address applies to password resets and to other tenants only after
   * the person has signed in with it and the password.
   *
   * After a single sign-on, a person cannot change passkeys, second factors or the password. An account without a password cannot get one
   * by a reset, so disabling somebody at the provider prevents new sign-ins. If you delete the provider, such people need a link from
   * `diminuendo operator recover`.
   */
  @summary("Stores a single sign-on provider")
  @put
  @route("/{name}")
  @permission(Permission.tenantAdmin)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED
  )
  write(
    @path name: SignInProviderName,
    ...VersionedRequest,
    @body body: NewSignInProvider,
  ): Versioned<SignInProvider> | Created<SignInProvider> | Problem;

  /** Deletes a single sign-on provider, and ends all sessions that began there. */
  @summary("Deletes a single sign-on provider")
  @delete
  @route("/{name}")
  @permission(Permission.tenantAdmin)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path name: SignInProviderName, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}
