// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Map;

/**
 * An entry of the tenant's journal. It is an event in the structured JSON format of CloudEvents 1.0.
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
 */
public record JournalEntry(
    String id,
    String source,
    String type,
    String subject,
    Instant time,
    Map<String, Object> data,
    long sequence,
    String actor,
    String correlationid,
    String address) implements JournalStreamEvent {
  /** Always {@code 1.0}. */
  @JsonProperty("specversion") public String specversion() { return "1.0"; }
}
