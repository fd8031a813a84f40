// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

/**
 * Something that has changed its owner in a takeover.
 * @param kind Kind, for example {@code session}. New versions of the gateway add kinds.
 * @param id Identifies it among those of its kind; for a session, the session's ID.
 * @param tenantId Null if it belongs to no tenant.
 * @param to The gateway that has taken it over.
 * @param movedAt Time at which it was taken over.
 */
public record TakeoverMove(
    String kind,
    String id,
    @JsonInclude String tenantId,
    GatewayReference to,
    Instant movedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private String id;
    private String tenantId;
    private GatewayReference to;
    private Instant movedAt;

    private Builder() {}

    /** Kind, for example {@code session}. New versions of the gateway add kinds. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Identifies it among those of its kind; for a session, the session's ID. */
    public Builder id(String value) { this.id = value; return this; }
    /** Null if it belongs to no tenant. */
    public Builder tenantId(String value) { this.tenantId = value; return this; }
    /** The gateway that has taken it over. */
    public Builder to(GatewayReference value) { this.to = value; return this; }
    /** Time at which it was taken over. */
    public Builder movedAt(Instant value) { this.movedAt = value; return this; }

    public TakeoverMove build() { return new TakeoverMove(kind, id, tenantId, to, movedAt); }
  }
}
