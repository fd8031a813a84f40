// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#directories}. */
public final class DirectoriesService {
  private final Caller caller;

  DirectoriesService(Caller caller) { this.caller = caller; }

  /**
   * Returns the rules and URLs of the directory behind a single sign-on provider. It has the version of the provider.
   * <p><code>GET /api/v1/sign-in-providers/{name}/directory</code>. Requires {@code tenant:admin}.
   */
  public ProviderDirectory read(String name, CallOption... options) {
    return caller.fetch(ProviderDirectory.class, new Call("GET", "/api/v1/sign-in-providers/{name}/directory", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Replaces the rules of the directory behind a single sign-on provider. They apply at once, also to open connections. Only owners can
   * do this.
   * <p><code>PUT /api/v1/sign-in-providers/{name}/directory</code>. Requires {@code tenant:admin}.
   */
  public ProviderDirectory write(String name, DirectoryRules body, CallOption... options) {
    return caller.fetch(ProviderDirectory.class, new Call("PUT", "/api/v1/sign-in-providers/{name}/directory", Call.Mode.PLAIN, options, 200).path("name", name).json(body));
  }

  /**
   * Creates the token by which a directory manages members with SCIM 2.0. An earlier token stops working. Only owners can do this.
   * <p><code>POST /api/v1/sign-in-providers/{name}/scim-token</code>. Requires {@code tenant:admin}.
   */
  public ScimToken createToken(String name, CallOption... options) {
    return caller.fetch(ScimToken.class, new Call("POST", "/api/v1/sign-in-providers/{name}/scim-token", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Deletes the SCIM token. Members, and what the directory has sent, stay. Fails with {@code NOT_FOUND} if there is none. Only owners can do this.
   * <p><code>DELETE /api/v1/sign-in-providers/{name}/scim-token</code>. Requires {@code tenant:admin}.
   */
  public void deleteToken(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sign-in-providers/{name}/scim-token", Call.Mode.PLAIN, options, 204).path("name", name));
  }
}
