// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

/**
 * A notification in the inbox of a person.
 * @param itemId ID of the item.
 * @param kind Kinds of events that people are notified of. New versions of the gateway add kinds. See {@link NotificationKind}.
 * @param title Title of the item: the name of what it is about, for example of the session.
 * @param text The question of the agent, or what has happened. The report of an automation is Markdown.
 * @param subject Path of the resource that the item is about, for example <code>sessions/{sessionId}</code>.
 * @param sessionId Session that the item refers to. Optional.
 * @param requestId The question or permission request that waits. Only for {@code request}. Optional.
 * @param runId Automation run that created the item. Optional.
 * @param createdAt Creation time.
 * @param readAt Time at which the person has read it; null if they have not.
 * @param closedAt Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open.
 * @param archivedAt Time at which the person has archived it; null if they have not.
 */
public record InboxEntry(
    String itemId,
    String kind,
    String title,
    String text,
    String subject,
    String sessionId,
    String requestId,
    String runId,
    Instant createdAt,
    @JsonInclude Instant readAt,
    @JsonInclude Instant closedAt,
    @JsonInclude Instant archivedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String itemId;
    private String kind;
    private String title;
    private String text;
    private String subject;
    private String sessionId;
    private String requestId;
    private String runId;
    private Instant createdAt;
    private Instant readAt;
    private Instant closedAt;
    private Instant archivedAt;

    private Builder() {}

    /** ID of the item. */
    public Builder itemId(String value) { this.itemId = value; return this; }
    /** Kinds of events that people are notified of. New versions of the gateway add kinds. See {@link NotificationKind}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Title of the item: the name of what it is about, for example of the session. */
    public Builder title(String value) { this.title = value; return this; }
    /** The question of the agent, or what has happened. The report of an automation is Markdown. */
    public Builder text(String value) { this.text = value; return this; }
    /** Path of the resource that the item is about, for example <code>sessions/{sessionId}</code>. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** Session that the item refers to. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** The question or permission request that waits. Only for {@code request}. Optional. */
    public Builder requestId(String value) { this.requestId = value; return this; }
    /** Automation run that created the item. Optional. */
    public Builder runId(String value) { this.runId = value; return this; }
    /** Creation time. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time at which the person has read it; null if they have not. */
    public Builder readAt(Instant value) { this.readAt = value; return this; }
    /** Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open. */
    public Builder closedAt(Instant value) { this.closedAt = value; return this; }
    /** Time at which the person has archived it; null if they have not. */
    public Builder archivedAt(Instant value) { this.archivedAt = value; return this; }

    public InboxEntry build() { return new InboxEntry(itemId, kind, title, text, subject, sessionId, requestId, runId, createdAt, readAt, closedAt, archivedAt); }
  }
}
