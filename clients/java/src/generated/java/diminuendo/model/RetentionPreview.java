// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Effects that a retention policy would have now. The counts include private sessions. For an automation with more than 20 such sessions,
 * the counts and the list may include some that stay because a person has continued them.
 * @param policy Policy that was previewed.
 * @param tenantPolicy Saved policy of the tenant. It also applies to the sessions of automations.
 * @param archiveCount Number of sessions that would be archived.
 * @param deleteCount Number of sessions that would be deleted.
 * @param keptCount Number of sessions that are old enough, but stay because an agent, a queued turn, a landing or an automation needs them.
 * @param sessions Up to 1,000 of the sessions that would be archived or deleted and that the caller can see, the longest unused first.
 */
public record RetentionPreview(
    RetentionPolicy policy,
    RetentionPolicy tenantPolicy,
    long archiveCount,
    long deleteCount,
    long keptCount,
    List<ExpiredSession> sessions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private RetentionPolicy policy;
    private RetentionPolicy tenantPolicy;
    private long archiveCount;
    private long deleteCount;
    private long keptCount;
    private List<ExpiredSession> sessions;

    private Builder() {}

    /** Policy that was previewed. */
    public Builder policy(RetentionPolicy value) { this.policy = value; return this; }
    /** Saved policy of the tenant. It also applies to the sessions of automations. */
    public Builder tenantPolicy(RetentionPolicy value) { this.tenantPolicy = value; return this; }
    /** Number of sessions that would be archived. */
    public Builder archiveCount(long value) { this.archiveCount = value; return this; }
    /** Number of sessions that would be deleted. */
    public Builder deleteCount(long value) { this.deleteCount = value; return this; }
    /** Number of sessions that are old enough, but stay because an agent, a queued turn, a landing or an automation needs them. */
    public Builder keptCount(long value) { this.keptCount = value; return this; }
    /** Up to 1,000 of the sessions that would be archived or deleted and that the caller can see, the longest unused first. */
    public Builder sessions(List<ExpiredSession> value) { this.sessions = value; return this; }

    public RetentionPreview build() { return new RetentionPreview(policy, tenantPolicy, archiveCount, deleteCount, keptCount, sessions); }
  }
}
