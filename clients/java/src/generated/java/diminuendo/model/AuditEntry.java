// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.Json;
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
    private JsonNode before;
    private JsonNode after;
    private String actorname;
    private String subjectname;
    private List<PatchOperation> diff;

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
    /** State before the change, without secrets and texts; null if the resource did not exist. */
    public Builder before(Object value) { this.before = Json.tree(value); return this; }
    /** State after the change, without secrets and texts; null if the resource was deleted. */
    public Builder after(Object value) { this.after = Json.tree(value); return this; }
    /** Current name of the originator: the email address of a user, or the name of an API key. Absent if there is none. Optional. */
    public Builder actorname(String value) { this.actorname = value; return this; }
    /** Current name of the resource, for example of a session. Absent if it has none, or was deleted. Optional. */
    public Builder subjectname(String value) { this.subjectname = value; return this; }
    /** JSON Patch that leads from {@code before} to {@code after}. Only if requested by {@code diff}. Optional. */
    public Builder diff(List<PatchOperation> value) { this.diff = value; return this; }

    public AuditEntry build() { return new AuditEntry(id, source, type, subject, time, data, sequence, actor, correlationid, address, before, after, actorname, subjectname, diff); }
  }
}
