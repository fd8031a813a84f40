// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * Use of one limit of a subscription.
 * <p>Any agent can report limits by {@code quota/status_update}. Claude Code may report a share only when it is near the limit. The gateway keeps
 * limits by sign-in, and tenants never share them. Those of a personal key or sign-in apply to its member only. The limit of a single model
 * pauses only the session that reaches it. The gateway forgets a limit when a turn succeeds, or when the key or sign-in is replaced.
 * @param name Name of a limit of a subscription, as its agent reports it.
 * @param usedPercent Absent if the agent does not report it. Optional.
 * @param resetsAt Absent if the agent does not report it. Optional.
 */
public record UsageLimit(
    String name,
    Long usedPercent,
    Instant resetsAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private Long usedPercent;
    private Instant resetsAt;

    private Builder() {}

    /** Name of a limit of a subscription, as its agent reports it. */
    public Builder name(String value) { this.name = value; return this; }
    /** Absent if the agent does not report it. Optional. */
    public Builder usedPercent(long value) { this.usedPercent = value; return this; }
    /** Absent if the agent does not report it. Optional. */
    public Builder resetsAt(Instant value) { this.resetsAt = value; return this; }

    public UsageLimit build() { return new UsageLimit(name, usedPercent, resetsAt); }
  }
}
