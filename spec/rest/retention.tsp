using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/**
 * Number of days since the last use of a session, which is the latest `updatedAt` of it, its attempts and its reviewers. A turn, a rename,
 * and archiving or unarchiving by hand count as use. So does an import, although it keeps `updatedAt`. Reading, and archiving by a policy,
 * do not.
 */
@minValue(1)
@maxValue(3650)
scalar RetentionDays extends safeint;

/**
 * Times after which the gateway archives and deletes unused sessions, once a day. Those of a tenant are its settings
 * `retention.archiveAfterDays` and `retention.deleteAfterDays`. Unknown fields fail with `INVALID_MESSAGE`.
 *
 * Setting a tenant's policy needs `config:manage` and `session:manage`, and also `session:archive` to archive or `session:delete` to
 * delete. An import never sets it, and it does not apply while the tenant is suspended or archived.
 *
 * An automation's policy covers the sessions that its runs have created for its present creator, also while it is paused. It applies only
 * while that creator has `session:archive` or `session:delete_own`, as the policy needs.
 *
 * The audit log shows the actor `system`, with the correlation ID `retention` or the ID of the automation.
 */
model RetentionPolicy {
  /** Days without use after which a session is archived. By default never. */
  archiveAfterDays?: RetentionDays;

  /** Days without use after which a session is deleted permanently, whether or not it is archived. By default never. */
  deleteAfterDays?: RetentionDays;
}

/** Request body for previewing a retention policy. */
model RetentionPreviewRequest {
  /** Policy to preview. By default the saved one. */
  policy?: RetentionPolicy;
}

/** A session that a retention policy would archive or delete. */
model ExpiredSession {
  id: SessionId;
  name: SessionName;

  /** Effect of the policy on the session. */
  action: "archive" | "delete";

  /** Time from which its days are counted. */
  lastUsedAt: Instant;
}

/**
 * Effects that a retention policy would have now. The counts include private sessions. For an automation with more than 20 such sessions,
 * the counts and the list may include some that stay because a person has continued them.
 */
model RetentionPreview {
  /** Policy that was previewed. */
  policy: RetentionPolicy;

  /** Saved policy of the tenant. It also applies to the sessions of automations. */
  tenantPolicy: RetentionPolicy;

  /** Number of sessions that would be archived. */
  archiveCount: Count;

  /** Number of sessions that would be deleted. */
  deleteCount: Count;

  /** Number of sessions that are old enough, but stay because an agent, a queued turn, a landing or an automation needs them. */
  keptCount: Count;

  /** Up to 1,000 of the sessions that would be archived or deleted and that the caller can see, the longest unused first. */
  sessions: ExpiredSession[];
}

@route("/api/v1")
@tag("Settings")
interface Retention {
  /** Returns the sessions that a retention policy of the tenant would archive or delete now. Changes nothing. */
  @summary("Previews the tenant's retention")
  @post
  @expensive
  @route("/retention/preview")
  @permission(Permission.configManage, Permission.sessionRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFIG_UNAVAILABLE)
  preview(...IdempotentRequest, @body body: RetentionPreviewRequest): {
    @body body: RetentionPreview;
  } | Problem;

  /** Returns the sessions that a retention policy of an automation would archive or delete now. Changes nothing. */
  @summary("Previews an automation's retention")
  @post
  @expensive
  @route("/automations/{automationId}/retention/preview")
  @permission(Permission.automationRead, Permission.sessionRead)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  previewAutomation(@path automationId: AutomationId, ...IdempotentRequest, @body body: RetentionPreviewRequest): {
    @body body: RetentionPreview;
  } | Problem;
}

@requirements("rest")
enum RetentionRules {
  /** A new tenant has no retention policy, and previewing one does not save it. */
  `REST-RETENTION-1`,
}
