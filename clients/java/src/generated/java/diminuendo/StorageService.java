// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#storage}. */
public final class StorageService {
  private final Caller caller;

  StorageService(Caller caller) { this.caller = caller; }

  /**
   * Returns the disk space in use. Sizes are measured in the background and reused, so they can lag behind. No workspace is restored.
   * <p>{@code GET /api/v1/storage}. Requires {@code session:read}.
   */
  public StorageUsage read(StorageReadParams params, CallOption... options) {
    return caller.fetch(StorageUsage.class, new Call("GET", "/api/v1/storage", Call.Mode.PLAIN, options, 200).query("limit", params.limit()));
  }

  /**
   * Returns the disk space in use. Sizes are measured in the background and reused, so they can lag behind. No workspace is restored.
   * <p>{@code GET /api/v1/storage}. Requires {@code session:read}.
   */
  public StorageUsage read(CallOption... options) {
    return caller.fetch(StorageUsage.class, new Call("GET", "/api/v1/storage", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Frees the space of idle sessions. Stops their idle agents, and reduces their workspaces to what cannot be rebuilt. A workspace is
   * restored when it is needed. Turns, terminals and the background work of agents are never interrupted.
   * <p>{@code POST /api/v1/storage/free}. Requires {@code session:archive}.
   */
  public FreedStorage free(StorageToFree body, CallOption... options) {
    return caller.fetch(FreedStorage.class, new Call("POST", "/api/v1/storage/free", Call.Mode.SLOW, options, 200).json(body));
  }

  /**
   * Returns the disk space of all tenants.
   * <p>{@code GET /api/v1/storage/tenants}.
   */
  public StorageOverview overview(StorageOverviewParams params, CallOption... options) {
    return caller.fetch(StorageOverview.class, new Call("GET", "/api/v1/storage/tenants", Call.Mode.PLAIN, options, 200).query("limit", params.limit()));
  }

  /**
   * Returns the disk space of all tenants.
   * <p>{@code GET /api/v1/storage/tenants}.
   */
  public StorageOverview overview(CallOption... options) {
    return caller.fetch(StorageOverview.class, new Call("GET", "/api/v1/storage/tenants", Call.Mode.PLAIN, options, 200));
  }
}
