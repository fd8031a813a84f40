// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The disk space of a tenant.
 * @param id Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
 * characters fails with {@code AUTH_FAILED}.
 * @param totalBytes Size of its sessions and its other data.
 */
public record TenantSize(
    String id,
    long totalBytes) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private long totalBytes;

    private Builder() {}

    /**
     * Tenant ID: the claim {@code tenant_id} of the access token. It is also the name of a folder on disk, so a token with any other
     * characters fails with {@code AUTH_FAILED}.
     */
    public Builder id(String value) { this.id = value; return this; }
    /** Size of its sessions and its other data. */
    public Builder totalBytes(long value) { this.totalBytes = value; return this; }

    public TenantSize build() { return new TenantSize(id, totalBytes); }
  }
}
