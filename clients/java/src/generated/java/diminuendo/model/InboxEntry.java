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
    @JsonInclude Instant archivedAt) {}
