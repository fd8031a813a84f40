// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#credentials}. */
public final class CredentialsService {
  private final Caller caller;

  CredentialsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's credentials by name.
   * <p>{@code GET /api/v1/credentials}. Requires {@code credential:read}.
   */
  public CredentialPage list(CredentialsListParams params, CallOption... options) {
    return caller.fetch(CredentialPage.class, new Call("GET", "/api/v1/credentials", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the tenant's credentials by name.
   * <p>{@code GET /api/v1/credentials}. Requires {@code credential:read}.
   */
  public CredentialPage list(CallOption... options) {
    return caller.fetch(CredentialPage.class, new Call("GET", "/api/v1/credentials", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/credentials}, and loads the pages on demand. */
  public Items<Credential> listAll(CredentialsListParams params, CallOption... options) {
    return new Items<>(caller, Credential.class, () -> new Call("GET", "/api/v1/credentials", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/credentials}, and loads the pages on demand. */
  public Items<Credential> listAll(CallOption... options) {
    return new Items<>(caller, Credential.class, () -> new Call("GET", "/api/v1/credentials", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a credential without its value. Fails with {@code NOT_FOUND} if it does not exist.
   * <p><code>GET /api/v1/credentials/{name}</code>. Requires {@code credential:read}.
   */
  public Credential read(String name, CallOption... options) {
    return caller.fetch(Credential.class, new Call("GET", "/api/v1/credentials/{name}", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Creates or replaces a credential.
   * <p><code>PUT /api/v1/credentials/{name}</code>. Requires {@code credential:manage}.
   */
  public Credential write(String name, NewCredential body, CallOption... options) {
    return caller.fetch(Credential.class, new Call("PUT", "/api/v1/credentials/{name}", Call.Mode.PLAIN, options, 200, 201).path("name", name).json(body));
  }

  /**
   * Encrypts all stored secrets of the tenant with the current key, also those of integrations and sign-in providers. They stay usable
   * meanwhile. The request can be repeated at any time, and has no effect if all secrets have the current key.
   * <p>{@code POST /api/v1/credentials/rotate}. Requires {@code credential:manage}.
   */
  public KeyRotation rotate(NewKeyRotation body, CallOption... options) {
    return caller.fetch(KeyRotation.class, new Call("POST", "/api/v1/credentials/rotate", Call.Mode.KEYED, options, 200).json(body));
  }

  /**
   * Deletes a credential. Running agents keep its value until their turn ends.
   * <p><code>DELETE /api/v1/credentials/{name}</code>. Requires {@code credential:manage}.
   */
  public void delete(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/credentials/{name}", Call.Mode.KEYED, options, 204).path("name", name));
  }
}
