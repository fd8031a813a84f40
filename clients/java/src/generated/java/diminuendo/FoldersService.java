// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#folders}. */
public final class FoldersService {
  private final Caller caller;

  FoldersService(Caller caller) { this.caller = caller; }

  /**
   * Lists folders on the gateway's machine, from which the tenant may register repositories. Fails with {@code FORBIDDEN} for others.
   * <p>{@code GET /api/v1/folders}. Requires {@code integration:manage}.
   */
  public FolderPage list(FoldersListParams params, CallOption... options) {
    return caller.fetch(FolderPage.class, new Call("GET", "/api/v1/folders", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("path", params.path()));
  }

  /**
   * Lists folders on the gateway's machine, from which the tenant may register repositories. Fails with {@code FORBIDDEN} for others.
   * <p>{@code GET /api/v1/folders}. Requires {@code integration:manage}.
   */
  public FolderPage list(CallOption... options) {
    return caller.fetch(FolderPage.class, new Call("GET", "/api/v1/folders", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/folders}, and loads the pages on demand. */
  public Items<Folder> listAll(FoldersListParams params, CallOption... options) {
    return new Items<>(caller, Folder.class, () -> new Call("GET", "/api/v1/folders", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("path", params.path()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/folders}, and loads the pages on demand. */
  public Items<Folder> listAll(CallOption... options) {
    return new Items<>(caller, Folder.class, () -> new Call("GET", "/api/v1/folders", Call.Mode.PLAIN, options, 200));
  }
}
