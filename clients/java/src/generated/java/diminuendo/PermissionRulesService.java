// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#permissionRules}. */
public final class PermissionRulesService {
  private final Caller caller;

  PermissionRulesService(Caller caller) { this.caller = caller; }

  /**
   * Lists the caller's permission rules, newest first.
   * <p>{@code GET /api/v1/me/permission-rules}. Requires {@code session:read}.
   */
  public PermissionRulePage list(PermissionRulesListParams params, CallOption... options) {
    return caller.fetch(PermissionRulePage.class, new Call("GET", "/api/v1/me/permission-rules", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the caller's permission rules, newest first.
   * <p>{@code GET /api/v1/me/permission-rules}. Requires {@code session:read}.
   */
  public PermissionRulePage list(CallOption... options) {
    return caller.fetch(PermissionRulePage.class, new Call("GET", "/api/v1/me/permission-rules", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/permission-rules}, and loads the pages on demand. */
  public Items<PermissionRule> listAll(PermissionRulesListParams params, CallOption... options) {
    return new Items<>(caller, PermissionRule.class, () -> new Call("GET", "/api/v1/me/permission-rules", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/me/permission-rules}, and loads the pages on demand. */
  public Items<PermissionRule> listAll(CallOption... options) {
    return new Items<>(caller, PermissionRule.class, () -> new Call("GET", "/api/v1/me/permission-rules", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Withdraws a permission rule of the caller. It ends at once, also in running turns.
   * <p><code>DELETE /api/v1/me/permission-rules/{ruleId}</code>. Requires {@code session:read}.
   */
  public void delete(String ruleId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/me/permission-rules/{ruleId}", Call.Mode.KEYED, options, 204).path("ruleId", ruleId));
  }
}
