// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Something that a gateway owns. A session that nobody has used for a minute has no owner.
 * @param kind Kind, for example {@code session}. New versions of the gateway add kinds.
 * @param id Identifies it among those of its kind; for a session, the session's ID.
 * @param tenantId Null if it belongs to no tenant.
 * @param owner The gateway that owns it.
 */
public record GatewayClaim(
    String kind,
    String id,
    @JsonInclude String tenantId,
    GatewayReference owner) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private String id;
    private String tenantId;
    private GatewayReference owner;

    private Builder() {}

    /** Kind, for example {@code session}. New versions of the gateway add kinds. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Identifies it among those of its kind; for a session, the session's ID. */
    public Builder id(String value) { this.id = value; return this; }
    /** Null if it belongs to no tenant. */
    public Builder tenantId(String value) { this.tenantId = value; return this; }
    /** The gateway that owns it. */
    public Builder owner(GatewayReference value) { this.owner = value; return this; }

    public GatewayClaim build() { return new GatewayClaim(kind, id, tenantId, owner); }
  }
}
