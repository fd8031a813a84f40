// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A host that a member has permitted in sandboxes. It ends with the membership, and is neither forked nor exported.
 * @param id ID of the grant.
 * @param host One name or address with its port, such as {@code registry.example.com:443}.
 * @param scope Extent of a host grant: one session, or all sessions of a repository. See {@link HostGrantScope}.
 * @param repositoryName With the scope {@code repository}: its name when the host was permitted. Optional.
 * @param isActive False while the operator's settings, or the restrictions of the session, exclude the host.
 * @param createdBy The member who has permitted the host.
 * @param createdAt Time at which the host was permitted.
 */
public record HostGrant(
    String id,
    String host,
    String scope,
    String repositoryName,
    boolean isActive,
    String createdBy,
    Instant createdAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String host;
    private String scope;
    private String repositoryName;
    private boolean isActive;
    private String createdBy;
    private Instant createdAt;

    private Builder() {}

    /** ID of the grant. */
    public Builder id(String value) { this.id = value; return this; }
    /** One name or address with its port, such as {@code registry.example.com:443}. */
    public Builder host(String value) { this.host = value; return this; }
    /** Extent of a host grant: one session, or all sessions of a repository. See {@link HostGrantScope}. */
    public Builder scope(String value) { this.scope = value; return this; }
    /** With the scope {@code repository}: its name when the host was permitted. Optional. */
    public Builder repositoryName(String value) { this.repositoryName = value; return this; }
    /** False while the operator's settings, or the restrictions of the session, exclude the host. */
    public Builder isActive(boolean value) { this.isActive = value; return this; }
    /** The member who has permitted the host. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time at which the host was permitted. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }

    public HostGrant build() { return new HostGrant(id, host, scope, repositoryName, isActive, createdBy, createdAt); }
  }
}
