// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#tenants}. */
public final class TenantsService {
  private final Caller caller;

  TenantsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenants, including those that a token has created.
   * <p>{@code GET /api/v1/tenants}.
   */
  public TenantPage list(TenantsListParams params, CallOption... options) {
    return caller.fetch(TenantPage.class, new Call("GET", "/api/v1/tenants", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /**
   * Lists the tenants, including those that a token has created.
   * <p>{@code GET /api/v1/tenants}.
   */
  public TenantPage list(CallOption... options) {
    return caller.fetch(TenantPage.class, new Call("GET", "/api/v1/tenants", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/tenants}, and loads the pages on demand. */
  public Items<Tenant> listAll(TenantsListParams params, CallOption... options) {
    return new Items<>(caller, Tenant.class, () -> new Call("GET", "/api/v1/tenants", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("state", params.state()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/tenants}, and loads the pages on demand. */
  public Items<Tenant> listAll(CallOption... options) {
    return new Items<>(caller, Tenant.class, () -> new Call("GET", "/api/v1/tenants", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Creates a tenant without members. Fails with {@code CONFLICT} if a tenant has or had the ID, in whatever case.
   * <p>{@code POST /api/v1/tenants}.
   */
  public Tenant create(NewTenant body, CallOption... options) {
    return caller.fetch(Tenant.class, new Call("POST", "/api/v1/tenants", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns a tenant. Its {@code ETag} changes with its name, note and state.
   * <p><code>GET /api/v1/tenants/{tenantId}</code>.
   */
  public Tenant read(String tenantId, CallOption... options) {
    return caller.fetch(Tenant.class, new Call("GET", "/api/v1/tenants/{tenantId}", Call.Mode.PLAIN, options, 200).path("tenantId", tenantId));
  }

  /**
   * Repeats <code>GET /api/v1/tenants/{tenantId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code active}, {@code suspended}, {@code archived} or {@code purged}.
   */
  public Tenant waitFor(String tenantId, CallOption... options) {
    return caller.waitFor(Tenant.class, new WorkEnds("state", List.of("active", "suspended", "archived", "purged"), List.of()), new Call("GET", "/api/v1/tenants/{tenantId}", Call.Mode.PLAIN, options, 200).path("tenantId", tenantId));
  }

  /**
   * Changes the name or the note of a tenant. Fails with {@code CONFLICT} once a purge has started.
   * <p><code>PATCH /api/v1/tenants/{tenantId}</code>.
   */
  public Tenant update(String tenantId, TenantPatch body, CallOption... options) {
    return caller.fetch(Tenant.class, new Call("PATCH", "/api/v1/tenants/{tenantId}", Call.Mode.KEYED, options, 200).path("tenantId", tenantId).json(body));
  }

  /**
   * Creates the link for the first owner of a tenant, in place of earlier ones. Fails with {@code CONFLICT} if the tenant has members, who decide
   * themselves who joins, or if it is not active.
   * <p><code>POST /api/v1/tenants/{tenantId}/invitation</code>.
   */
  public OwnerInvitation invite(String tenantId, CallOption... options) {
    return caller.fetch(OwnerInvitation.class, new Call("POST", "/api/v1/tenants/{tenantId}/invitation", Call.Mode.PLAIN, options, 200).path("tenantId", tenantId));
  }

  /**
   * Suspends a tenant. Its connections close, its running turns stop, and its agents end. Jobs, automations, webhooks, integrations and
   * queued turns wait until it is resumed. Fails with {@code CONFLICT} once a purge has started.
   * <p>When the request returns, nothing runs in the tenant at any gateway. API keys, signed links and incoming webhooks fail like all
   * requests, and retention removes nothing. Operators can still manage tenants if their own is suspended, and {@code diminuendo operator invite}
   * also works for a suspended or archived tenant.
   * <p><code>POST /api/v1/tenants/{tenantId}/suspend</code>.
   */
  public Tenant suspend(String tenantId, CallOption... options) {
    return caller.fetch(Tenant.class, new Call("POST", "/api/v1/tenants/{tenantId}/suspend", Call.Mode.KEYED, options, 200).path("tenantId", tenantId));
  }

  /**
   * Resumes a suspended or archived tenant. Work that has waited continues. Fails with {@code CONFLICT} once a purge has started.
   * <p><code>POST /api/v1/tenants/{tenantId}/resume</code>.
   */
  public Tenant resume(String tenantId, CallOption... options) {
    return caller.fetch(Tenant.class, new Call("POST", "/api/v1/tenants/{tenantId}/resume", Call.Mode.KEYED, options, 200).path("tenantId", tenantId));
  }

  /**
   * Archives a tenant. It stops like a suspended one, but its clients are asked not to retry. Fails with {@code CONFLICT} from the start of a
   * purge.
   * <p><code>POST /api/v1/tenants/{tenantId}/archive</code>.
   */
  public Tenant archive(String tenantId, CallOption... options) {
    return caller.fetch(Tenant.class, new Call("POST", "/api/v1/tenants/{tenantId}/archive", Call.Mode.KEYED, options, 200).path("tenantId", tenantId));
  }

  /**
   * Permanently removes all data of a tenant. The purge continues in the background, also after a restart, until the state is {@code purged}. Fails
   * with {@code INVALID_MESSAGE} if {@code name} is not that of the tenant. On a gateway with its own accounts, fails with {@code CONFLICT} for the tenant in
   * the caller's token.
   * <p>The tenant is closed at once. Its data is removed from the data folders, the configuration store, PostgreSQL, the bucket and Podium.
   * While the embedded Concordance rewrites its files, requests of other tenants for configuration wait, and fail after 30 seconds.
   * <ul>
   * <li>The tenant's ID and totals remain, so that nobody can use the ID again. So do the entries about it in the operators' journal.
   * <li>Backups, the data that a restore has replaced, the gateway's log, and whatever was sent to other services remain.
   * <li>With {@code DATABASE_URL}, the data folder of a gateway that is not running remains until its next start. Deleted rows remain in PostgreSQL's files until {@code VACUUM} and the write-ahead log have reused the space.
   * <li>A separate Concordance cluster keeps the names of the deleted keys, and their earlier values until its change log has dropped them. Concordance's command {@code erase} removes both from a single node.
   * </ul>
   * <p><code>POST /api/v1/tenants/{tenantId}/purge</code>.
   */
  public Tenant purge(String tenantId, TenantPurge body, CallOption... options) {
    return caller.fetch(Tenant.class, new Call("POST", "/api/v1/tenants/{tenantId}/purge", Call.Mode.KEYED, options, 202).path("tenantId", tenantId).json(body));
  }

  /**
   * Returns whether the caller is an operator.
   * <p>An invited operator who is removed from the tenant of their link loses the authority, even if they join again. Another role, or the
   * purge of that tenant, does not end it.
   * <p>{@code GET /api/v1/me/operator}. Requires {@code session:read}.
   */
  public OperatorStatus readOperatorStatus(CallOption... options) {
    return caller.fetch(OperatorStatus.class, new Call("GET", "/api/v1/me/operator", Call.Mode.PLAIN, options, 200));
  }
}
