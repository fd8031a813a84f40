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
  delete(@path name: SignInProviderName, ...VersionedRequest): Deleted | Problem;
}
