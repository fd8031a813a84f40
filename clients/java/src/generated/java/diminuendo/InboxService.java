// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#inbox}. */
public final class InboxService {
  private final Caller caller;

  InboxService(Caller caller) { this.caller = caller; }

  /**
   * Lists the caller's notifications, newest first. They are kept for 90 days.
   * <p>{@code GET /api/v1/inbox}. Requires {@code session:read}.
   */
  public InboxPage list(InboxListParams params, CallOption... options) {
    return caller.fetch(InboxPage.class, new Call("GET", "/api/v1/inbox", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("archived", params.archived()));
  }

  /**
   * Lists the caller's notifications, newest first. They are kept for 90 days.
   * <p>{@code GET /api/v1/inbox}. Requires {@code session:read}.
   */
  public InboxPage list(CallOption... options) {
    return caller.fetch(InboxPage.class, new Call("GET", "/api/v1/inbox", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/inbox}, and loads the pages on demand. */
  public Items<InboxEntry> listAll(InboxListParams params, CallOption... options) {
    return new Items<>(caller, InboxEntry.class, () -> new Call("GET", "/api/v1/inbox", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("archived", params.archived()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/inbox}, and loads the pages on demand. */
  public Items<InboxEntry> listAll(CallOption... options) {
    return new Items<>(caller, InboxEntry.class, () -> new Call("GET", "/api/v1/inbox", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Marks an item as read. Succeeds if it is read already.
   * <p><code>POST /api/v1/inbox/{itemId}/read</code>. Requires {@code session:read}.
   */
  public InboxEntry read(String itemId, CallOption... options) {
    return caller.fetch(InboxEntry.class, new Call("POST", "/api/v1/inbox/{itemId}/read", Call.Mode.KEYED, options, 200).path("itemId", itemId));
  }

  /**
   * Archives an item, which marks it as read. Succeeds if it is archived already.
   * <p><code>POST /api/v1/inbox/{itemId}/archive</code>. Requires {@code session:read}.
   */
  public InboxEntry archive(String itemId, CallOption... options) {
    return caller.fetch(InboxEntry.class, new Call("POST", "/api/v1/inbox/{itemId}/archive", Call.Mode.KEYED, options, 200).path("itemId", itemId));
  }

  /**
   * Marks all items as read.
   * <p>{@code POST /api/v1/inbox/read-all}. Requires {@code session:read}.
   */
  public InboxChange readAll(CallOption... options) {
    return caller.fetch(InboxChange.class, new Call("POST", "/api/v1/inbox/read-all", Call.Mode.KEYED, options, 200));
  }
}
