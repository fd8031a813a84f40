// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A tenant as operators see it. It contains nothing that the tenant's people or agents wrote.
 * @param id Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with {@code AUTH_FAILED}.
 * @param name Display name. It is the ID until an operator changes it, and once a purge has started.
 * @param note Empty if there is none.
 * @param state State of a tenant. See {@link TenantState}.
 * @param flags Names of the flags that are on for the tenant.
 * @param totals For a purged tenant, the data that was removed. Absent if the tenant's database cannot be read. Optional.
 * @param purge Present while the state is {@code purging}. Optional.
 * @param createdAt Time at which the tenant was created, or first used.
 * @param stateChangedAt Time at which the tenant got its state.
 */
public record Tenant(
    String id,
    String name,
    String note,
    String state,
    List<String> flags,
    TenantTotals totals,
    PurgeProgress purge,
    Instant createdAt,
    Instant stateChangedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String note;
    private String state;
    private List<String> flags;
    private TenantTotals totals;
    private PurgeProgress purge;
    private Instant createdAt;
    private Instant stateChangedAt;

    private Builder() {}

    /**
     * Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
     * characters fails with {@code AUTH_FAILED}.
     */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name. It is the ID until an operator changes it, and once a purge has started. */
    public Builder name(String value) { this.name = value; return this; }
    /** Empty if there is none. */
    public Builder note(String value) { this.note = value; return this; }
    /** State of a tenant. See {@link TenantState}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Names of the flags that are on for the tenant. */
    public Builder flags(List<String> value) { this.flags = value; return this; }
    /** For a purged tenant, the data that was removed. Absent if the tenant's database cannot be read. Optional. */
    public Builder totals(TenantTotals value) { this.totals = value; return this; }
    /** Present while the state is {@code purging}. Optional. */
    public Builder purge(PurgeProgress value) { this.purge = value; return this; }
    /** Time at which the tenant was created, or first used. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** Time at which the tenant got its state. */
    public Builder stateChangedAt(Instant value) { this.stateChangedAt = value; return this; }

    public Tenant build() { return new Tenant(id, name, note, state, flags, totals, purge, createdAt, stateChangedAt); }
  }
}
