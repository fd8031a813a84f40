import "@typespec/http";
import "@typespec/openapi";
import "@typespec/json-schema";
import "@diminuendo/typespec-protocol";

// `npm run generate` adds new files to this list, and keeps its order.
import "./common/scalars.tsp";
import "./common/errors.tsp";
import "./common/limits.tsp";
import "./common/permissions.tsp";
import "./common/paging.tsp";
import "./gateway/session.tsp";
import "./gateway/session-restrictions.tsp";
import "./gateway/content.tsp";
import "./gateway/files.tsp";
import "./gateway/members.tsp";
import "./gateway/client-messages.tsp";
import "./gateway/connection-events.tsp";
import "./gateway/session-events.tsp";
import "./gateway/activity.tsp";
import "./gateway/queue.tsp";
import "./gateway/settings.tsp";
import "./gateway/turn-events.tsp";
import "./gateway/file-events.tsp";
import "./gateway/git.tsp";
import "./gateway/consent.tsp";
import "./gateway/process-events.tsp";
import "./gateway/terminals.tsp";
import "./gateway/agent-retry-events.tsp";
import "./gateway/agent-start-events.tsp";
import "./gateway/agent-report-events.tsp";
import "./gateway/sandbox-limit-events.tsp";
import "./gateway/data-events.tsp";
import "./gateway/agents.tsp";
import "./gateway/agent-sandbox.tsp";
import "./gateway/mcp-servers.tsp";
import "./gateway/agent-host.tsp";
import "./gateway/archive.tsp";
import "./gateway/notifications.tsp";
import "./gateway/rooms.tsp";
import "./gateway/journal/session-entries.tsp";
import "./gateway/journal/entries.tsp";
import "./gateway/journal/sign-in-entries.tsp";
import "./gateway/invitations/entries.tsp";
import "./gateway/journal/audit.tsp";
import "./gateway/journal/configuration-entries.tsp";
import "./gateway/journal/file-entries.tsp";
import "./gateway/journal/journal.tsp";
import "./gateway/journal/notification-entries.tsp";
import "./rest/conventions.tsp";
import "./rest/tasks.tsp";
import "./rest/sessions.tsp";
import "./rest/prepared-session.tsp";
import "./rest/turns.tsp";
import "./rest/activity.tsp";
import "./rest/ag-ui.tsp";
import "./rest/mcp.tsp";
import "./rest/session-sharing.tsp";
import "./rest/session-queue.tsp";
import "./rest/usage-limits.tsp";
import "./rest/session-settings.tsp";
import "./rest/session-values.tsp";
import "./rest/session-files.tsp";
import "./rest/session-rewinds.tsp";
import "./rest/session-conversations.tsp";
import "./rest/session-previews.tsp";
import "./rest/session-processes.tsp";
import "./rest/repositories.tsp";
import "./rest/repository-setup.tsp";
import "./rest/permission-rules.tsp";
import "./rest/host-grants.tsp";
import "./rest/session-changes.tsp";
import "./rest/session-drafts.tsp";
import "./rest/session-branch.tsp";
import "./rest/session-discards.tsp";
import "./rest/session-delivery-ways.tsp";
import "./rest/session-pull-requests.tsp";
import "./rest/session-branch-names.tsp";
import "./rest/comparisons.tsp";
import "./rest/reviews.tsp";
import "./rest/session-tests.tsp";
import "./rest/landings.tsp";
import "./rest/task-plans.tsp";
import "./rest/files.tsp";
import "./rest/uploads.tsp";
import "./rest/agents.tsp";
import "./rest/agent-sign-ins.tsp";
import "./rest/agent-programs.tsp";
import "./rest/mcp-servers.tsp";
import "./rest/mcp-connections.tsp";
import "./rest/me.tsp";
import "./rest/users.tsp";
import "./rest/members.tsp";
import "./rest/notifications.tsp";
import "./rest/inbox.tsp";
import "./rest/settings.tsp";
import "./rest/retention.tsp";
import "./rest/projects.tsp";
import "./rest/rooms.tsp";
import "./rest/room-tokens.tsp";
import "./rest/api-keys.tsp";
import "./rest/roles.tsp";
import "./rest/jobs.tsp";
import "./rest/skills.tsp";
import "./rest/search.tsp";
import "./rest/sign-in-providers.tsp";
import "./rest/directories.tsp";
import "./rest/credentials.tsp";
import "./rest/personal-credentials.tsp";
import "./rest/invitations.tsp";
import "./rest/integrations.tsp";
import "./rest/webhooks.tsp";
import "./rest/outgoing-requests.tsp";
import "./rest/tenants.tsp";
import "./rest/flags.tsp";
import "./rest/gateways.tsp";
import "./rest/storage.tsp";
import "./rest/billing.tsp";
import "./rest/automations.tsp";
import "./rest/automation-brakes.tsp";
import "./rest/automation-runs.tsp";
import "./rest/automation-steps.tsp";
import "./rest/automation-github.tsp";
import "./rest/automation-policy.tsp";
import "./rest/transfers.tsp";
import "./rest/github.tsp";
import "./rest/paired-devices.tsp";
import "./rest/operations.tsp";
import "./acp/acp.tsp";
import "./acp/meta.tsp";
import "./acp/config.tsp";
import "./requirements/connection.tsp";
import "./requirements/core.tsp";
import "./requirements/networks.tsp";
import "./requirements/sessions.tsp";
import "./requirements/tenants.tsp";
import "./requirements/gateways.tsp";
import "./requirements/turns.tsp";
import "./requirements/turn-ends.tsp";
import "./requirements/rest.tsp";
import "./requirements/acp.tsp";
import "./requirements/agent-models.tsp";
import "./requirements/agent-retries.tsp";
import "./requirements/agent-starts.tsp";
import "./requirements/separated-text.tsp";
import "./requirements/agent-sign-ins.tsp";
import "./requirements/agent-sandbox.tsp";
import "./requirements/agent-reports.tsp";
import "./requirements/output.tsp";
import "./requirements/epochs.tsp";
import "./requirements/forks.tsp";
import "./requirements/outliving-turns.tsp";
import "./requirements/file-versions.tsp";
import "./requirements/checkpoints.tsp";
import "./requirements/identity.tsp";
import "./requirements/activity.tsp";
import "./requirements/queue.tsp";
import "./requirements/turn-calls.tsp";
import "./requirements/settings.tsp";
import "./requirements/json-values.tsp";
import "./requirements/names.tsp";
import "./requirements/rewinds.tsp";
import "./requirements/search.tsp";
import "./requirements/uploads.tsp";
import "./routes/sign-in.tsp";
import "./routes/account-pages.tsp";
import "./routes/applications.tsp";
import "./routes/hooks.tsp";
import "./routes/answer-links.tsp";
import "./requirements/access.tsp";
import "./requirements/journal.tsp";
import "./requirements/automations.tsp";
import "./requirements/jobs.tsp";
import "./requirements/transfers.tsp";
import "./requirements/webhooks.tsp";
import "./requirements/rooms.tsp";
import "./requirements/notifications.tsp";

using TypeSpec.Http;
using TypeSpec.OpenAPI;
using TypeSpec.JsonSchema;

/**
 * Gateway between clients and AI agents. Sessions are authenticated, isolated per tenant, persisted, and replayable after a
 * disconnect.
 */
@service(#{ title: "Diminuendo gateway" })
@info(#{ license: #{ name: "MIT", identifier: "MIT" }, contact: #{ name: "Diminuendo" } })
@server("http://127.0.0.1:8080", "Local gateway")
@useAuth(BearerAuth)
@jsonSchema
@Protocol.raises(
  ErrorCode.INVALID_MESSAGE,
  ErrorCode.UNAUTHENTICATED,
  ErrorCode.AUTH_FAILED,
  ErrorCode.AUTH_RATE_LIMITED,
  ErrorCode.RATE_LIMITED,
  ErrorCode.FORBIDDEN,
  ErrorCode.TENANT_SUSPENDED,
  ErrorCode.TENANT_ARCHIVED,
  ErrorCode.SHUTTING_DOWN,
  ErrorCode.OWNER_UNAVAILABLE,
  ErrorCode.OUTCOME_UNKNOWN,
  ErrorCode.INTERNAL
)
@Protocol.protocol(#{
  name: "gateway",
  version: 1,
  supportedVersions: #[1],
  subprotocolPrefix: "diminuendo.v",
})
namespace Diminuendo;
