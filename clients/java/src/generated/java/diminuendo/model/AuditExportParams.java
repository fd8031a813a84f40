// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Parameters of {@code GET /api/v1/audit/export}.
 * @param type Prefixes of entry types, separated by commas, for example {@code session.,turn.failed}. Optional.
 * @param subject Path of a resource, for example <code>sessions/{sessionId}</code>. Optional.
 * @param actor Originator of the entries, for example <code>user:{userId}</code>. Optional.
 * @param from Earliest time. Optional.
 * @param to Time before which the entries were written. Optional.
 * @param search Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator. Optional.
 * @param format File format: {@code jsonl} for JSON Lines, {@code csv} for spreadsheets. Default: {@code "jsonl"}. Optional.
 */
public record AuditExportParams(
    String type,
    String subject,
    String actor,
    Instant from,
    Instant to,
    String search,
    String format) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String type;
    private String subject;
    private String actor;
    private Instant from;
    private Instant to;
    private String search;
    private String format;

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
    /** File format: {@code jsonl} for JSON Lines, {@code csv} for spreadsheets. Default: {@code "jsonl"}. Optional. */
    public Builder format(String value) { this.format = value; return this; }

    public AuditExportParams build() { return new AuditExportParams(type, subject, actor, from, to, search, format); }
  }
}
