// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A key, token or password for agents and integrations. Its value can be replaced, but never read.
 * @param name Name of a credential, and of the environment variable by which agents receive it.
 * @param usedBy Paths of what uses the credential, for example {@code agents/claude}. Empty if nothing does.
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
    /** Paths of what uses the credential, for example {@code agents/claude}. Empty if nothing does. */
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
