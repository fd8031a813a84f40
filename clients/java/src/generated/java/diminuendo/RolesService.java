// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#roles}. */
public final class RolesService {
  private final Caller caller;

  RolesService(Caller caller) { this.caller = caller; }

  /**
   * Lists the roles that members can have.
   * <p>{@code GET /api/v1/roles}. Requires {@code member:read}.
   */
  public RoleDefinitionPage list(RolesListParams params, CallOption... options) {
    return caller.fetch(RoleDefinitionPage.class, new Call("GET", "/api/v1/roles", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the roles that members can have.
   * <p>{@code GET /api/v1/roles}. Requires {@code member:read}.
   */
  public RoleDefinitionPage list(CallOption... options) {
    return caller.fetch(RoleDefinitionPage.class, new Call("GET", "/api/v1/roles", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/roles}, and loads the pages on demand. */
  public Items<RoleDefinition> listAll(RolesListParams params, CallOption... options) {
    return new Items<>(caller, RoleDefinition.class, () -> new Call("GET", "/api/v1/roles", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/roles}, and loads the pages on demand. */
  public Items<RoleDefinition> listAll(CallOption... options) {
    return new Items<>(caller, RoleDefinition.class, () -> new Call("GET", "/api/v1/roles", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a role. Fails with {@code NOT_FOUND} if it does not exist.
   * <p><code>GET /api/v1/roles/{name}</code>. Requires {@code member:read}.
   */
  public RoleDefinition read(String name, CallOption... options) {
    return caller.fetch(RoleDefinition.class, new Call("GET", "/api/v1/roles/{name}", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Creates or replaces a custom role. Its members have the new permissions at once, also on open connections. Nobody can
   * grant a permission that they lack, or change a role with such a permission. Fails with {@code CONFLICT} for a predefined role, and beyond
   * {@code ownRoles}.
   * <p><code>PUT /api/v1/roles/{name}</code>. Requires {@code member:write}.
   */
  public RoleDefinition write(String name, NewRole body, CallOption... options) {
    return caller.fetch(RoleDefinition.class, new Call("PUT", "/api/v1/roles/{name}", Call.Mode.KEYED, options, 200, 201).path("name", name).json(body));
  }

  /**
   * Deletes a custom role. Fails with {@code CONFLICT} if a member has it, and for a predefined role.
   * <p><code>DELETE /api/v1/roles/{name}</code>. Requires {@code member:write}.
   */
  public void delete(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/roles/{name}", Call.Mode.KEYED, options, 204).path("name", name));
  }
}
