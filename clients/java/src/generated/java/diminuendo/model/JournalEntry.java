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

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String source;
    private String type;
    private String subject;
    private Instant time;
    private Map<String, Object> data;
    private long sequence;
    private String actor;
    private String correlationid;
    private String address;

    private Builder() {}

    /** Unique ID of the entry. */
    public Builder id(String value) { this.id = value; return this; }
    /** Path of the tenant, <code>/tenants/{tenantId}</code>. */
    public Builder source(String value) { this.source = value; return this; }
    /** Kind of the entry, for example {@code session.created}. New versions of the gateway add types. {@code JournalData} lists them. */
    public Builder type(String value) { this.type = value; return this; }
    /** Path of the resource, for example <code>sessions/{sessionId}</code>. */
    public Builder subject(String value) { this.subject = value; return this; }
    /** Time of the event. */
    public Builder time(Instant value) { this.time = value; return this; }
    /** Data, defined by the type in {@code JournalData}. */
    public Builder data(Map<String, Object> value) { this.data = value; return this; }
    /** Position of an entry in its tenant's journal. Starts at 1, increases by exactly 1 and is never reused. */
    public Builder sequence(long value) { this.sequence = value; return this; }
    /** Originator: <code>user:{userId}</code>, <code>key:{keyId}</code>, <code>operator:{name}</code>, <code>agent:{agentType}</code>, <code>directory:{provider}</code>, or {@code system} for the gateway. */
    public Builder actor(String value) { this.actor = value; return this; }
    /** ID by which the gateway's log identifies the request: its {@code X-Request-Id}, or the {@code clientId} of a connection. Optional. */
    public Builder correlationid(String value) { this.correlationid = value; return this; }
    /** IP address of the client. Only for callers with {@code audit:read}. Optional. */
    public Builder address(String value) { this.address = value; return this; }

    public JournalEntry build() { return new JournalEntry(id, source, type, subject, time, data, sequence, actor, correlationid, address); }
  }
}
