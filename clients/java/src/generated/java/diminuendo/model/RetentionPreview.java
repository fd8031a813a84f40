// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Effects that a retention policy would have now. The counts include private sessions. For an automation with more sessions than are
 * listed, they may include some that stay because a person has continued them.
 * @param policy Policy that was previewed.
 * @param tenantPolicy Saved policy of the tenant. It also applies to the sessions of automations.
 * @param archiveCount Number of sessions that would be archived.
 * @param deleteCount Number of sessions that would be deleted.
 * @param keptCount Number of sessions that are old enough, but stay because an agent, a queued turn or an automation needs them.
 * @param sessions Up to 20 of the sessions that would be archived or deleted and that the caller can see, the longest unused first.
 */
public record RetentionPreview(
    RetentionPolicy policy,
    RetentionPolicy tenantPolicy,
    long archiveCount,
    long deleteCount,
    long keptCount,
    List<ExpiredSession> sessions) {}
