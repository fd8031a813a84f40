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
    caller.perform(new Call("DELETE", "/api/v1/sign-in-providers/{name}", Call.Mode.PLAIN, options, 204).path("name", name));
  }
}
