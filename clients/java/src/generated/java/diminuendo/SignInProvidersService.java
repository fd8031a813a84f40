// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#signInProviders}. */
public final class SignInProvidersService {
  private final Caller caller;

  SignInProvidersService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's single sign-on (SSO) providers by name.
   * <p>{@code GET /api/v1/sign-in-providers}. Requires {@code tenant:admin}.
   */
  public SignInProviderPage list(SignInProvidersListParams params, CallOption... options) {
    return caller.fetch(SignInProviderPage.class, new Call("GET", "/api/v1/sign-in-providers", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the tenant's single sign-on (SSO) providers by name.
   * <p>{@code GET /api/v1/sign-in-providers}. Requires {@code tenant:admin}.
   */
  public SignInProviderPage list(CallOption... options) {
    return caller.fetch(SignInProviderPage.class, new Call("GET", "/api/v1/sign-in-providers", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/sign-in-providers}, and loads the pages on demand. */
  public Items<SignInProvider> listAll(SignInProvidersListParams params, CallOption... options) {
    return new Items<>(caller, SignInProvider.class, () -> new Call("GET", "/api/v1/sign-in-providers", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/sign-in-providers}, and loads the pages on demand. */
  public Items<SignInProvider> listAll(CallOption... options) {
    return new Items<>(caller, SignInProvider.class, () -> new Call("GET", "/api/v1/sign-in-providers", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a single sign-on provider. Fails with {@code NOT_FOUND} if it does not exist.
   * <p><code>GET /api/v1/sign-in-providers/{name}</code>. Requires {@code tenant:admin}.
   */
  public SignInProvider read(String name, CallOption... options) {
    return caller.fetch(SignInProvider.class, new Call("GET", "/api/v1/sign-in-providers/{name}", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Creates or replaces a single sign-on provider. The gateway asks the provider first, and fails with {@code INVALID_MESSAGE} if it does not answer as
   * an OpenID Connect provider or rejects client ID or secret. With another issuer, all sessions that began there end. Fails with
   * {@code CONFLICT} if people have no accounts at the gateway.
   * <p>A single sign-on opens only the provider's tenant. On a gateway with several tenants, the sign-in page asks for the work address to
   * find the provider. A person has 10 minutes at the provider. The ID token must be signed with a published key, so HS256 does not work.
   * UserInfo may be JSON or signed, and neither may be encrypted. Clocks may differ by 30 seconds.
   * <ul>
   * <li>The address is {@code email} of the UserInfo endpoint or the ID token, or else {@code upn}, or in Entra {@code preferred_username}. At Google, only Workspace accounts are accepted.
   * <li>The time of the sign-in is {@code auth_time} of the ID token. Google never asks a person to sign in again, so each sign-in there counts as recent.
   * <li>A second factor is reported by {@code amr} with {@code mfa}, or with two kinds of factors such as {@code pwd} and {@code otp}. It can also be reported by {@code acr} with a level from {@code 2} to {@code 4}, {@code phr}, {@code phrh}, or the multi-factor value of Okta, AD FS, PAPE or REFEDS. A person who has two-factor authentication at the gateway needs it for actions that require a recent sign-in.
   * </ul>
   * <p>The gateway identifies a person by {@code sub}. If the issuer's URL changes, people keep their accounts as long as {@code sub} and the verified
   * address stay the same. The address matters at the first sign-in:
   * <ul>
   * <li>An invited person gets the role of the invitation, and needs its link only if the provider reports the address as unverified.
   * <li>An existing account opens if the provider reports the address as verified, by {@code email_verified} or in Entra by {@code xms_edov}. If that account has not confirmed the address by email, the person first signs in as before, and continues at {@code /account}.
   * <li>If the account belongs to another user of the provider, the sign-in fails with {@code ADDRESS_TAKEN}, even if that provider was deleted.
   * </ul>
   * <p>An address that changes at the provider changes at the next single sign-on, unless another account has it, or it is unverified while
   * the old one was confirmed. If the account has a password, the new address applies to password resets and to other tenants only after
   * the person has signed in with it and the password.
   * <p>After a single sign-on, a person cannot change passkeys, second factors or the password. An account without a password cannot get one
   * by a reset, so disabling somebody at the provider prevents new sign-ins. If you delete the provider, such people need a link from
   * {@code diminuendo operator recover}.
   * <p><code>PUT /api/v1/sign-in-providers/{name}</code>. Requires {@code tenant:admin}.
   */
  public SignInProvider write(String name, NewSignInProvider body, CallOption... options) {
    return caller.fetch(SignInProvider.class, new Call("PUT", "/api/v1/sign-in-providers/{name}", Call.Mode.PLAIN, options, 200, 201).path("name", name).json(body));
  }

  /**
   * Deletes a single sign-on provider, and ends all sessions that began there.
   * <p><code>DELETE /api/v1/sign-in-providers/{name}</code>. Requires {@code tenant:admin}.
   */
  public void delete(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sign-in-providers/{name}", Call.Mode.KEYED, options, 204).path("name", name));
  }
}
