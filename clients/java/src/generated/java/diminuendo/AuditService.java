// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#audit}. */
public final class AuditService {
  private final Caller caller;

  AuditService(Caller caller) { this.caller = caller; }

  /**
   * Returns the changes and rejected requests in the tenant, or streams them. They are kept for the number of days in the tenant's setting
   * {@code journal.retentionDays}, 400 by default. A page can be empty although more follow: {@code nextCursor} is null at the end.
   * <p>With {@code Accept: text/event-stream}, new entries follow as server-sent events, as at {@code /api/v1/journal}.
   * <p>{@code GET /api/v1/audit}. Requires {@code audit:read}.
   */
  public AuditPage list(AuditListParams params, CallOption... options) {
    return caller.fetch(AuditPage.class, new Call("GET", "/api/v1/audit", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("type", params.type()).query("subject", params.subject()).query("actor", params.actor()).query("from", params.from()).query("to", params.to()).query("search", params.search()).query("order", params.order()).query("diff", params.diff()));
  }

  /**
   * Returns the changes and rejected requests in the tenant, or streams them. They are kept for the number of days in the tenant's setting
   * {@code journal.retentionDays}, 400 by default. A page can be empty although more follow: {@code nextCursor} is null at the end.
   * <p>With {@code Accept: text/event-stream}, new entries follow as server-sent events, as at {@code /api/v1/journal}.
   * <p>{@code GET /api/v1/audit}. Requires {@code audit:read}.
   */
  public AuditPage list(CallOption... options) {
    return caller.fetch(AuditPage.class, new Call("GET", "/api/v1/audit", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/audit}, and loads the pages on demand. */
  public Items<AuditEntry> listAll(AuditListParams params, CallOption... options) {
    return new Items<>(caller, AuditEntry.class, () -> new Call("GET", "/api/v1/audit", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("type", params.type()).query("subject", params.subject()).query("actor", params.actor()).query("from", params.from()).query("to", params.to()).query("search", params.search()).query("order", params.order()).query("diff", params.diff()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/audit}, and loads the pages on demand. */
  public Items<AuditEntry> listAll(CallOption... options) {
    return new Items<>(caller, AuditEntry.class, () -> new Call("GET", "/api/v1/audit", Call.Mode.PLAIN, options, 200));
  }

  /** Follows the server-sent events of {@code GET /api/v1/audit}. After a lost connection, it reconnects and resumes. */
  public EventStream<AuditStreamEvent> listStream(AuditListStreamParams params, CallOption... options) {
    return caller.follow(AuditStreamEvent.class, new Call("GET", "/api/v1/audit", Call.Mode.PLAIN, options, 200).query("type", params.type()).query("subject", params.subject()).query("actor", params.actor()).query("from", params.from()).query("to", params.to()).query("search", params.search()).query("order", params.order()).query("diff", params.diff()).header("last-event-id", params.lastEventId()));
  }

  /** Follows the server-sent events of {@code GET /api/v1/audit}. After a lost connection, it reconnects and resumes. */
  public EventStream<AuditStreamEvent> listStream(CallOption... options) {
    return caller.follow(AuditStreamEvent.class, new Call("GET", "/api/v1/audit", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Downloads the changes and rejected requests, oldest first: as JSON Lines with one {@code AuditEntry} each, or as CSV with a header line. In
   * CSV, an apostrophe precedes what a spreadsheet would take for a formula.
   * <p>{@code GET /api/v1/audit/export}. Requires {@code audit:read}.
   */
  public InputStream export(AuditExportParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/audit/export", Call.Mode.PLAIN, options, 200).query("type", params.type()).query("subject", params.subject()).query("actor", params.actor()).query("from", params.from()).query("to", params.to()).query("search", params.search()).query("format", params.format()));
  }

  /**
   * Downloads the changes and rejected requests, oldest first: as JSON Lines with one {@code AuditEntry} each, or as CSV with a header line. In
   * CSV, an apostrophe precedes what a spreadsheet would take for a formula.
   * <p>{@code GET /api/v1/audit/export}. Requires {@code audit:read}.
   */
  public InputStream export(CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/audit/export", Call.Mode.PLAIN, options, 200));
  }
}
