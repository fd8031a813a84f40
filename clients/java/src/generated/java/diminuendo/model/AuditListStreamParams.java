// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Parameters of {@code GET /api/v1/audit}.
 * @param type Prefixes of entry types, separated by commas, for example {@code session.,turn.failed}. Optional.
 * @param subject Path of a resource, for example <code>sessions/{sessionId}</code>. Optional.
 * @param actor Originator of the entries, for example <code>user:{userId}</code>. Optional.
 * @param from Earliest time. Optional.
 * @param to Time before which the entries were written. Optional.
 * @param search Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. Optional.
 * @param order Order of the page. Ignored for streams. Default: {@code "newest"}. See {@link EntryOrder}. Optional.
 * @param diff If true, each entry has a {@code diff}. Default: {@code false}. Optional.
 * @param lastEventId Continue a stream after this entry. Optional.
 */
public record AuditListStreamParams(
    String type,
    String subject,
    String actor,
    Instant from,
    Instant to,
    String search,
    String order,
    Boolean diff,
    String lastEventId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String type;
    private String subject;
    private String actor;
    private Instant from;
    private Instant to;
    private String search;
    private String order;
    private Boolean diff;
    private String lastEventId;

    private Builder() {}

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
    /** Continue a stream after this entry. Optional. */
    public Builder lastEventId(String value) { this.lastEventId = value; return this; }

    public AuditListStreamParams build() { return new AuditListStreamParams(type, subject, actor, from, to, search, order, diff, lastEventId); }
  }
}
