// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A key, token or password for agents and integrations. Its value can be replaced, but never read.
 * <p>Running agents that use a changed credential are restarted before their next turn. While the configuration store is unavailable, only
 * credentials that the gateway has read before can be used. Redaction also covers the keys of the agent's catalogue entry, and values in
 * JSON and URLs.
 * <p>Personal credentials and sign-ins belong to one tenant. A member can override the credentials and known provider keys of an agent's
 * entry, but no addresses such as {@code …_BASE_URL}. With a personal key or sign-in, the agent does not receive the tenant's or the operator's
 * keys for the same provider. Imported sessions use no personal credentials, except for logs of agents that members import themselves.
 * Backups contain sign-ins only with {@code --include-keys}.
 * <p>A session permanently stops being its creator's own work after another member's prompt, guidance, answer, saved file or terminal. The
 * same holds once an API key, an automation, a room or a chat channel has directed it, even in the creator's name. Forks of such a session
 * are never a member's own work, and neither are imports, except for their own logs. A review or comparison of such work keeps the tenant's
 * credentials, even if a member continues in the reviewer's session or keeps an attempt. A turn, a summary or a draft in another member's
 * session also uses the tenant's credentials.
 * @param name Name of a credential, and of the environment variable by which agents receive it.
 * @param usedBy Paths of what uses the credential, for example {@code agents/claude}, {@code mcp-servers/docs} or <code>repositories/{repositoryId}</code>. Empty if nothing does.
 * @param lastUsedAt Time of the last use, to within 5 minutes. Absent before the first one. Optional.
 * @param updatedAt Time of the last change.
 * @param updatedBy User who made the last change.
 */
public record Credential(
    String name,
    List<String> usedBy,
    Instant lastUsedAt,
    Instant updatedAt,
    String updatedBy) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private List<String> usedBy;
    private Instant lastUsedAt;
    private Instant updatedAt;
    private String updatedBy;

    private Builder() {}

    /** Name of a credential, and of the environment variable by which agents receive it. */
    public Builder name(String value) { this.name = value; return this; }
    /** Paths of what uses the credential, for example {@code agents/claude}, {@code mcp-servers/docs} or <code>repositories/{repositoryId}</code>. Empty if nothing does. */
    public Builder usedBy(List<String> value) { this.usedBy = value; return this; }
    /** Time of the last use, to within 5 minutes. Absent before the first one. Optional. */
    public Builder lastUsedAt(Instant value) { this.lastUsedAt = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }
    /** User who made the last change. */
    public Builder updatedBy(String value) { this.updatedBy = value; return this; }

    public Credential build() { return new Credential(name, usedBy, lastUsedAt, updatedAt, updatedBy); }
  }
}
