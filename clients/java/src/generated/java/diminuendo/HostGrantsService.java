// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#hostGrants}. */
public final class HostGrantsService {
  private final Caller caller;

  HostGrantsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the host grants of all repositories.
   * <p>{@code GET /api/v1/host-grants}. Requires {@code session:read}.
   */
  public HostGrantPage list(HostGrantsListParams params, CallOption... options) {
    return caller.fetch(HostGrantPage.class, new Call("GET", "/api/v1/host-grants", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the host grants of all repositories.
   * <p>{@code GET /api/v1/host-grants}. Requires {@code session:read}.
   */
  public HostGrantPage list(CallOption... options) {
    return caller.fetch(HostGrantPage.class, new Call("GET", "/api/v1/host-grants", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/host-grants}, and loads the pages on demand. */
  public Items<HostGrant> listAll(HostGrantsListParams params, CallOption... options) {
    return new Items<>(caller, HostGrant.class, () -> new Call("GET", "/api/v1/host-grants", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/host-grants}, and loads the pages on demand. */
  public Items<HostGrant> listAll(CallOption... options) {
    return new Items<>(caller, HostGrant.class, () -> new Call("GET", "/api/v1/host-grants", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Revokes a host grant of a repository. New connections fail at once, and open ones are closed.
   * <p><code>DELETE /api/v1/host-grants/{grantId}</code>. Requires {@code integration:manage}.
   */
  public void delete(String grantId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/host-grants/{grantId}", Call.Mode.KEYED, options, 204).path("grantId", grantId));
  }
}
