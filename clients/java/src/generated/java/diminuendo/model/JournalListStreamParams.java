// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Parameters of {@code GET /api/v1/journal}.
 * @param type Prefixes of entry types, separated by commas, for example {@code session.,turn.failed}. Optional.
 * @param subject Path of a resource, for example <code>sessions/{sessionId}</code>. Optional.
 * @param actor Originator of the entries, for example <code>user:{userId}</code>. Optional.
 * @param from Earliest time. Optional.
 * @param to Time before which the entries were written. Optional.
 * @param order Order of the page. Ignored for streams. Default: {@code "newest"}. See {@link EntryOrder}. Optional.
 * @param lastEventId Continue a stream after this entry. Optional.
 */
public record JournalListStreamParams(
    String type,
    String subject,
    String actor,
    Instant from,
    Instant to,
    String order,
    String lastEventId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String type;
    private String subject;
    private String actor;
    private Instant from;
    private Instant to;
    private String order;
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
    /** Order of the page. Ignored for streams. Default: {@code "newest"}. See {@link EntryOrder}. Optional. */
    public Builder order(String value) { this.order = value; return this; }
    /** Continue a stream after this entry. Optional. */
    public Builder lastEventId(String value) { this.lastEventId = value; return this; }

    public JournalListStreamParams build() { return new JournalListStreamParams(type, subject, actor, from, to, order, lastEventId); }
  }
}
