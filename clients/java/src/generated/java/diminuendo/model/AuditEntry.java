// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * An entry about a change or a rejected request.
 * @param id Unique ID of the entry.
 * @param source Path of the tenant, <code>/tenants/{tenantId}</code>.
 * @param type Kind of the entry, for example {@code session.created}. New versions of the gateway add types. {@code JournalData} lists them.
 * @param subject Path of the resource, for example <code>sessions/{sessionId}</code>.
 * @param time Time of the event.
 * @param data Data, defined by the type in {@code JournalData}.
 * @param sequence Position of an entry in its tenant's journal. Starts at 1, increases by exactly 1 and is never reused.
 * @param actor Originator: <code>user:{userId}</code>, <code>key:{keyId}</code>, <code>operator:{name}</code>, <code>agent:{agentType}</code>, <code>directory:{provider}</code>, or {@code system} for the gateway.
 * @param correlationid ID by which the gateway's log identifies the request: its {@code X-Request-Id}, or the {@code clientId} of a connection. Optional.
 * @param address IP address of the client. Only for callers with {@code audit:read}. Optional.
 * @param before State before the change, without secrets and texts; null if the resource did not exist.
 * @param after State after the change, without secrets and texts; null if the resource was deleted.
 * @param actorname Current name of the originator: the email address of a user, or the name of an API key. Absent if there is none. Optional.
 * @param subjectname Current name of the resource, for example of a session. Absent if it has none, or was deleted. Optional.
 * @param diff JSON Patch that leads from {@code before} to {@code after}. Only if requested by {@code diff}. Optional.
 */
public record AuditEntry(
    String id,
    String source,
    String type,
    String subject,
    Instant time,
    Map<String, Object> data,
    long sequence,
    String actor,
    String correlationid,
    String address,
    JsonNode before,
    JsonNode after,
    String actorname,
    String subjectname,
    List<PatchOperation> diff) implements AuditStreamEvent {
  /** Always {@code 1.0}. */
  @JsonProperty("specversion") public String specversion() { return "1.0"; }
}
