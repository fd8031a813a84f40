// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#personalCredentials}. */
public final class PersonalCredentialsService {
  private final Caller caller;

  PersonalCredentialsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the caller's credentials by name.
   * <p>{@code GET /api/v1/me/credentials}. Requires {@code session:read}.
   */
  public CredentialPage list(PersonalCredentialsListParams params, CallOption... options) {
    return caller.fetch(CredentialPage.class, new Call("GET", "/api/v1/me/credentials", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the caller's credentials by name.
   * <p>{@code GET /api/v1/me/credentials}. Requires {@code session:read}.
   */
  public CredentialPage list(CallOption... options) {
    return caller.fetch(CredentialPage.class, new Call("GET", "/api/v1/me/credentials", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/credentials}, and loads the pages on demand. */
  public Items<Credential> listAll(PersonalCredentialsListParams params, CallOption... options) {
    return new Items<>(caller, Credential.class, () -> new Call("GET", "/api/v1/me/credentials", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/credentials}, and loads the pages on demand. */
  public Items<Credential> listAll(CallOption... options) {
    return new Items<>(caller, Credential.class, () -> new Call("GET", "/api/v1/me/credentials", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a credential of the caller without its value. Fails with {@code NOT_FOUND} if it does not exist.
   * <p><code>GET /api/v1/me/credentials/{name}</code>. Requires {@code session:read}.
   */
  public Credential read(String name, CallOption... options) {
    return caller.fetch(Credential.class, new Call("GET", "/api/v1/me/credentials/{name}", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Creates or replaces a credential of the caller. Agents that list its name in {@code personalCredentials} use it from their next turn on.
   * Fails with {@code INVALID_MESSAGE} beyond the limit {@code personalCredentials}.
   * <p><code>PUT /api/v1/me/credentials/{name}</code>. Requires {@code session:create}.
   */
  public Credential write(String name, NewCredential body, CallOption... options) {
    return caller.fetch(Credential.class, new Call("PUT", "/api/v1/me/credentials/{name}", Call.Mode.PLAIN, options, 200, 201).path("name", name).json(body));
  }

  /**
   * Deletes a credential of the caller. A running turn keeps its value until it ends.
   * <p><code>DELETE /api/v1/me/credentials/{name}</code>. Requires {@code session:read}.
   */
  public void delete(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/me/credentials/{name}", Call.Mode.KEYED, options, 204).path("name", name));
  }
}
