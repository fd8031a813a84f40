// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#journal}. */
public final class JournalService {
  private final Caller caller;

  JournalService(Caller caller) { this.caller = caller; }

  /**
   * Returns the entries of the tenant's journal, or streams them. Callers without {@code audit:read} receive only entries about sessions. A page
   * can be empty although more follow: {@code nextCursor} is null at the end. Of a private session that they cannot see, callers with
   * {@code audit:read} receive only the entries without names or texts, here and in the audit.
   * <p>With {@code Accept: text/event-stream}, the response is a stream of server-sent events: one for each new entry, with its {@code type} as name and
   * its position as {@code id}. Events without data have only an {@code id}, by which the position moves past entries that the filter omits. After a
   * disconnect, {@code Last-Event-ID} continues the stream without a gap; 0 starts with the oldest entry. Fails with {@code COMPACTED} if entries in
   * between were removed, or if the journal was restored from a backup and has other entries from this position on.
   * <p>An entry is written in the same transaction as its change, so a failed change has none. The names of branches, credentials and MCP
   * servers stay in entries.
   * <ul>
   * <li>Entries about turns, questions and answers appear up to 5 seconds late while many sessions are busy.
   * <li>Repeated rejected requests of a caller are recorded as one entry a minute, with their count.
   * <li>Changes of settings, preferences, projects and devices are recorded moments later. If the gateway is killed in between, the entry has no IP address. Their values are recorded only if they are numbers, {@code true}, {@code false} or {@code null}.
   * </ul>
   * <p>{@code GET /api/v1/journal}. Requires {@code session:read}.
   */
  public JournalPage list(JournalListParams params, CallOption... options) {
    return caller.fetch(JournalPage.class, new Call("GET", "/api/v1/journal", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("type", params.type()).query("subject", params.subject()).query("actor", params.actor()).query("from", params.from()).query("to", params.to()).query("order", params.order()));
  }

  /**
   * Returns the entries of the tenant's journal, or streams them. Callers without {@code audit:read} receive only entries about sessions. A page
   * can be empty although more follow: {@code nextCursor} is null at the end. Of a private session that they cannot see, callers with
   * {@code audit:read} receive only the entries without names or texts, here and in the audit.
   * <p>With {@code Accept: text/event-stream}, the response is a stream of server-sent events: one for each new entry, with its {@code type} as name and
   * its position as {@code id}. Events without data have only an {@code id}, by which the position moves past entries that the filter omits. After a
   * disconnect, {@code Last-Event-ID} continues the stream without a gap; 0 starts with the oldest entry. Fails with {@code COMPACTED} if entries in
   * between were removed, or if the journal was restored from a backup and has other entries from this position on.
   * <p>An entry is written in the same transaction as its change, so a failed change has none. The names of branches, credentials and MCP
   * servers stay in entries.
   * <ul>
   * <li>Entries about turns, questions and answers appear up to 5 seconds late while many sessions are busy.
   * <li>Repeated rejected requests of a caller are recorded as one entry a minute, with their count.
   * <li>Changes of settings, preferences, projects and devices are recorded moments later. If the gateway is killed in between, the entry has no IP address. Their values are recorded only if they are numbers, {@code true}, {@code false} or {@code null}.
   * </ul>
   * <p>{@code GET /api/v1/journal}. Requires {@code session:read}.
   */
  public JournalPage list(CallOption... options) {
    return caller.fetch(JournalPage.class, new Call("GET", "/api/v1/journal", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/journal}, and loads the pages on demand. */
  public Items<JournalEntry> listAll(JournalListParams params, CallOption... options) {
    return new Items<>(caller, JournalEntry.class, () -> new Call("GET", "/api/v1/journal", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("type", params.type()).query("subject", params.subject()).query("actor", params.actor()).query("from", params.from()).query("to", params.to()).query("order", params.order()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/journal}, and loads the pages on demand. */
  public Items<JournalEntry> listAll(CallOption... options) {
    return new Items<>(caller, JournalEntry.class, () -> new Call("GET", "/api/v1/journal", Call.Mode.PLAIN, options, 200));
  }

  /** Follows the server-sent events of {@code GET /api/v1/journal}. After a lost connection, it reconnects and resumes. */
  public EventStream<JournalStreamEvent> listStream(JournalListStreamParams params, CallOption... options) {
    return caller.follow(JournalStreamEvent.class, new Call("GET", "/api/v1/journal", Call.Mode.PLAIN, options, 200).query("type", params.type()).query("subject", params.subject()).query("actor", params.actor()).query("from", params.from()).query("to", params.to()).query("order", params.order()).header("last-event-id", params.lastEventId()));
  }

  /** Follows the server-sent events of {@code GET /api/v1/journal}. After a lost connection, it reconnects and resumes. */
  public EventStream<JournalStreamEvent> listStream(CallOption... options) {
    return caller.follow(JournalStreamEvent.class, new Call("GET", "/api/v1/journal", Call.Mode.PLAIN, options, 200));
  }
}
