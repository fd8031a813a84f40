// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Parameters of {@code GET /api/v1/audit}.
 * @param limit Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional.
 * @param cursor The {@code nextCursor} of the previous page. Omit it to get the first page. Optional.
 * @param type Prefixes of entry types, separated by commas, for example {@code session.,turn.failed}. Optional.
 * @param subject Path of a resource, for example <code>sessions/{sessionId}</code>. Optional.
 * @param actor Originator of the entries, for example <code>user:{userId}</code>. Optional.
 * @param from Earliest time. Optional.
 * @param to Time before which the entries were written. Optional.
 * @param search Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. Optional.
 * @param order Order of the page. Ignored for streams. Default: {@code "newest"}. See {@link EntryOrder}. Optional.
 * @param diff If true, each entry has a {@code diff}. Default: {@code false}. Optional.
 */
public record AuditListParams(
    Long limit,
    String cursor,
    String type,
    String subject,
    String actor,
    Instant from,
    Instant to,
    String search,
    String order,
    Boolean diff) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Long limit;
    private String cursor;
    private String type;
    private String subject;
    private String actor;
    private Instant from;
    private Instant to;
    private String search;
    private String order;
    private Boolean diff;

    private Builder() {}

    /** Maximum number of items to return. A page can contain fewer, even if more pages follow. Default: {@code 50}. Optional. */
    public Builder limit(long value) { this.limit = value; return this; }
    /** The {@code nextCursor} of the previous page. Omit it to get the first page. Optional. */
    public Builder cursor(String value) { this.cursor = value; return this; }
    /** Prefixes of entry types, separated by commas, for example {@code session.,turn.failed}. Optional. */
    public Builder type(String value) { this.type = value; return this; }
    /** Path of a resource, for example <code>sessions/{sessionId}</code>. Optional. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** Originator of the entries, for example <code>user:{userId}</code>. Optional. */
    public Builder actor(String value) { this.actor = value; return this; }
    /** Earliest time. Optional. */
    public Builder from(Instant value) { this.from = value; return this; }
    /** Time before which the entries were written. Optional. */
    public Builder to(Instant value) { this.to = value; return this; }
    /** Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. Optional. */
    public Builder search(String value) { this.search = value; return this; }
    /** Order of the page. Ignored for streams. Default: {@code "newest"}. See {@link EntryOrder}. Optional. */
    public Builder order(String value) { this.order = value; return this; }
    /** If true, each entry has a {@code diff}. Default: {@code false}. Optional. */
    public Builder diff(boolean value) { this.diff = value; return this; }

    public AuditListParams build() { return new AuditListParams(limit, cursor, type, subject, actor, from, to, search, order, diff); }
  }
}
