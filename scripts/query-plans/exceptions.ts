import type { Exception } from "./statements.ts";

/** Tables and partial indexes that may be scanned, because their size does not follow from how long a tenant was used. All others grow. */
export const SMALL: ReadonlySet<string> = new Set([
  // One row, or one for each table.
  ...["budget", "file_totals", "flags", "progress", "session", "sqlite_sequence"],
  // Things that people set up, one by one.
  ...["api_keys", "automations", "integrations", "mail_domains", "roles", "room_agents", "sign_in_providers", "tenants", "webhooks"],
  // Read by file, which few sessions have, and by session, which has few files.
  "file_uses",
  // At most `repositories` rows.
  "repositories",
  // At most `tenantAgents` rows.
  "agents",
  // Read by owner, who has at most `mcpServers` rows, and as a whole by an export.
  ...["sqlite_autoindex_mcp_servers_2", "registry_mcp_servers_tenant_id_owner_name_key"],
  // Read by member, who has at most `personalCredentials` rows, and two for each MCP server of the tenant.
  ...["sqlite_autoindex_personal_credentials_2", "registry_personal_credentials_tenant_id_user_id_name_key"],
  // Read by member, who has at most `permissionRules` rows.
  "permission_rules_by_user",
  // Read by job, which has the tasks of one plan.
  "landings_by_job",
  // A fixed number of rows for each repository.
  "test_results",
  // One row for each agent and member.
  "usage_limits",
  // A few rows for each person.
  ...["invitations", "members", "memberships", "operator_invitations", "operators"],
  // At most `directoryUsers` and `directoryGroups` rows for each provider, with the pairs of both, and one for each person.
  ...["directory_users", "directory_groups", "directory_group_users", "directory_people"],
  // Work that is not finished, and rows that expire.
  ...["automation_runs_open", "conversation_messages_open", "credit_holds", "files_temporary", "imported_items", "inbox_items_unread"],
  ...[
    "jobs_due",
    "jobs_to_revive",
    "landings_by_queue",
    "landings_open",
    "pending",
    "session_pushes",
    "sessions_copying",
    "sessions_to_recover",
    "turns_to_run",
    "uncharged_turns_open",
    "uploads",
  ],
  // Accounts: settings, a few rows for each person, and rows that expire.
  ...["company", "library", "ssoProvider", "account", "application", "former_link", "passkey", "user"],
  ...["device_approver", "device_provider", "deviceCode", "ended_session", "failure", "sign_in_event", "used_code", "verification"],
  // One row for each name of an event that a room limits.
  "removed",
]);

/** Columns whose value names one thing, so that the rows with it are few. Those of a user, a room or a webhook are not. */
export const SINGLE_KEYS: ReadonlySet<string> = new Set([
  ...["comparison_id", "dedupe_key", "delivery", "hash", "lane", "path", "run_id", "session_id", "source", "subject", "turn_id"],
]);

export const SQLITE_EXCEPTIONS: readonly Exception[] = [
  {
    reason: "Stops at the end of the turn that has the guidance.",
    statements: ["server/sessions/history/history.ts: $.untakenGuidance"],
  },
  {
    reason: "Reads only the events since the last turn, when a session is loaded.",
    statements: ["server/sessions/history/pending-work.ts"],
  },
  {
    reason: "Runs once when turns return from the agent's terminal, and reads backwards to the newest checkpoint.",
    statements: ["server/sessions/processes/terminal-visit.ts: type = 'checkpoint.created'"],
  },
  {
    reason: "Runs only for a repeated request, and reads the events since its first answer, which is at most a day old.",
    statements: ["server/sessions/runtime/session-workspace.ts: type = 'files_lost'"],
  },
  {
    reason: "Runs only when a run of an automation reaches its time limit.",
    statements: [
      "server/sessions/api/background/background-sessions.ts: $.pausedSince",
      "server/features/automations/steps/run-deadline.ts",
    ],
  },
  {
    reason: "Reads backwards, and stops at the third prompt.",
    statements: ["server/sessions/history/history.ts: ORDER BY seq DESC LIMIT 3"],
  },
  {
    reason: "Stops after the turns of one run.",
    statements: ["server/sessions/history/history.ts: WHERE instr(coalesce(client_turn_id"],
  },
  {
    reason: "Runs once for a deleted repository, and each member has at most `permissionRules` rows.",
    statements: ["server/repositories/permission-rules/permission-rules.ts: WHERE repository_id = ?"],
  },
  {
    reason: "Stops after a number of prompts, or reads backwards to a recent turn or change.",
    statements: ["server/sessions/history/prompts.ts: LIMIT"],
  },
  {
    reason: "Runs daily, and while the disk is low. Only the files of a session show whether it is reduced.",
    statements: ["server/sessions/api/background/workspace-reducer.ts: FROM sessions"],
  },
  {
    reason: "Sums the sizes of all sessions, which only their files show.",
    statements: ["server/sessions/directory/counted-sessions.ts: FROM sessions"],
  },
  {
    reason: "Stops at the first grant.",
    statements: ["server/billing/credit-ledger.ts: SELECT 1 WHERE EXISTS"],
  },
  {
    reason: "Ends with its page, and skips only the comparisons and landings of other people's private sessions.",
    statements: [
      "server/repositories/comparisons/comparison-store.ts: FROM comparisons WHERE TRUE",
      "server/repositories/comparisons/comparison-store.ts: FROM comparisons WHERE state",
      "server/repositories/landings/landing-store.ts: FROM landings WHERE number < ?",
    ],
  },
  {
    reason: "Runs once for a decision about a landing, or for a conflict with a fork, and reads the log of one session.",
    statements: ["server/repositories/landings/repair-history.ts: FROM events", "server/repositories/landings/fork-point.ts: FROM events"],
  },
  {
    reason: "Runs only for a landing that needs a merge, and reads the last thousand landings.",
    statements: ["server/repositories/landings/steps/relatives.ts: FROM landings"],
  },
  {
    reason: "Runs for the holdings and the removal of a member, and once at a start for a tenant with former members.",
    statements: [
      "server/repositories/network-grants/host-grant-store.ts: WHERE type = 'host_grant.created'",
      "server/repositories/pull-requests/auto-merges.ts: FROM sessions WHERE pull_request LIKE",
      "server/sessions/api/sharing/former-readers.ts: UPDATE deleted_private_sessions",
      "server/sessions/session-store.ts: excludes_creator = 0 AND created_by IN",
    ],
  },
  {
    reason: "Reads only the entries that were added while a removal or a session was being prepared.",
    statements: [
      "server/identity/people/members/holdings.ts: FROM journal WHERE sequence > ?",
      "server/sessions/api/prepared-sessions.ts: FROM journal WHERE sequence > ?",
    ],
  },
  {
    reason: "Runs once for a person who is erased, in a job.",
    statements: ["server/features/notifications/inbox/inbox-store.ts: DELETE FROM inbox_items WHERE user_id"],
  },
  {
    reason: "Runs when a gateway starts or takes over, in a sweep, or for a command of an operator.",
    statements: [
      "packages/rooms/src/folder.ts: FROM rooms ORDER BY rowid",
      "packages/rooms/src/folder.ts: FROM in_use WHERE",
      "packages/rooms/src/folder.ts: SELECT id, epoch, last_seq FROM logs",
      "server/app/commands/backup/database-copies.ts: UPDATE logs",
      "server/app/commands/backup/registry-facts.ts: SELECT * FROM sessions",
      "server/app/commands/backup/registry-facts.ts: size FROM objects",
      "server/app/commands/backup/registry-facts.ts: FROM journal_sources",
      "server/cluster/logs/session-sections.ts: FROM turns ORDER BY position",
      "server/cluster/rooms/copy-statements.ts: AS removed FROM logs",
      "server/cluster/rooms/shared-room-logs.ts: json_group_array(seq)",
      "server/features/integrations/conversations/conversation-store.ts: last_seq > shown_seq",
      "server/features/integrations/conversations/conversation-store.ts: DELETE FROM conversation_messages",
      "server/sessions/session-store.ts: 'cloning' OR",
      "server/sessions/session-store.ts: WHERE source LIKE",
      "server/sessions/session-store.ts: GROUP BY source",
      "server/sessions/session-store.ts: WHERE agent_type = ? LIMIT 1",
      "server/sessions/api/sharing/attempt-access.ts: attempt.attempt_of IS NULL",
      "server/core/jobs/job-store.ts: owner IS NOT NULL",
      "server/features/audit/retention.ts: DELETE FROM journal",
      "server/files/uploads/quota.ts: SELECT id FROM quota_items",
      "server/features/rooms/room-logs.ts: AS isUnpruned",
      "server/features/rooms/room-logs.ts: WHERE total > ?",
      "server/core/storage/stored-response.ts: DELETE FROM",
      "server/sessions/session-store.ts: SELECT id, epoch",
      "server/sessions/session-store.ts: SET epoch",
      "server/sessions/session-store.ts: visibility = 'private' AND NOT",
      "server/features/tenants/tenant-store.ts: AS sessions, count(*) AS files",
      "server/files/uploads/file-sweep.ts: SELECT hash FROM objects",
      "server/files/uploads/uploads.ts: WHERE used_at IS NULL",
      "server/files/uploads/uploads.ts: WHERE NOT ((expires_at",
    ],
  },
  {
    reason: "Runs once in the job of an import.",
    statements: ["server/sessions/session-store.ts: in_place_folder IS NOT NULL"],
  },
  {
    reason: "Builds the search index in its own thread.",
    statements: [
      "server/features/search/index/journal-indexer.ts: AS position FROM",
      "server/features/search/index/read-conversation.ts: FROM said",
      "server/features/search/index/turn-parts.ts: FROM said",
      "server/features/search/sqlite/document-writer.ts: FROM vocabulary WHERE id > ?",
      "server/features/search/sqlite/kept-vectors.ts: FROM signs",
    ],
  },
  {
    reason: "The request is about everything that the statement reads: an export, a report, a whole conversation or workspace.",
    statements: [
      "server/billing/usage-report.ts: FROM usage",
      "server/sessions/api/forking/forked-log.ts: FROM events",
      "server/sessions/changes/checkpoint-history.ts: AS moment",
      "server/sessions/changes/checkpoint-history.ts: 'commit.created'",
      "server/sessions/changes/checkpoint-history.ts: 'commit.delivered'",
      "server/sessions/history/discards.ts: '$.discardId'",
      "server/sessions/history/history.ts: 'conversation.started' ORDER BY seq DESC",
      "server/sessions/history/history.ts: WHERE type = 'session_rewound'",
      "server/sessions/history/prompts.ts: AS kept",
      "server/sessions/restoring/rewind-queries.ts: WITH earlier",
      "server/sessions/restoring/rewind-queries.ts: GROUP BY kind",
      "server/sessions/restoring/rewind-queries.ts: '$.formerPermissions'",
      "server/sessions/restoring/rewind-queries.ts: '$.ts' AS ts",
      "server/sessions/restoring/rewind-queries.ts: 'commit.delivered'",
      "server/sessions/session-store.ts: WHERE is_copying = 0 ORDER BY id",
      "server/files/workspace/versions/newest-versions.ts: deleted FROM files",
    ],
  },
  {
    reason: "Stops at the last prompt. Runs once after a session was loaded, rewound or had a discard.",
    statements: ["server/sessions/history/discards.ts: WHERE seq > coalesce"],
  },
  {
    reason: "Stops at the first checkpoint from one end of the log. Each turn of a session with a repository has one.",
    statements: [
      "server/sessions/changes/checkpoint-history.ts: 'checkpoint.created' ORDER BY seq",
      "server/sessions/git/checkpoints.ts: FROM events",
      "server/files/workspace/versions/tracked-files.ts: FROM events",
    ],
  },
  {
    reason: "Searches by similarity, or for words that are too frequent for the index of names.",
    statements: ["server/features/search/sqlite/vectors.ts: WITH candidates", "server/sessions/session-store.ts: contains_words"],
  },
  {
    reason: "Modules name the tables at run time. A key rotation reads all secrets of a tenant.",
    statements: ["server/features/credentials/sealed-column.ts"],
  },
  {
    reason: "Reads one turn, or the turns of one page.",
    statements: [
      "server/sessions/history/earlier-conversation.ts: WITH turns",
      "server/sessions/history/history.ts: WITH page",
      "server/sessions/history/history.ts: WITH calls",
      "server/sessions/history/history.ts: WITH pieces",
      "server/sessions/history/history.ts: SELECT DISTINCT",
      "server/sessions/history/history.ts: AND seq <= ? ORDER BY seq DESC LIMIT 1",
      "server/sessions/history/history.ts: ORDER BY seq LIMIT ?",
      "server/sessions/history/history.ts: 'turn_started' ORDER BY seq LIMIT 1",
      "server/sessions/history/read-open-turn.ts",
      "server/sessions/history/turn-report.ts",
      "server/sessions/hosting/read-running-turn.ts",
      "server/sessions/restoring/rewind-queries.ts: 'session_rewound' LIMIT 1",
      "server/sessions/directory/session-loader.ts: 'file_restored') LIMIT 1",
      "server/sessions/directory/report-loss.ts",
      "server/features/import-export/archive/session-export.ts: ORDER BY seq DESC LIMIT 1)",
    ],
  },
  {
    reason:
      "Reads the log of one session back to a turn, or once after loading to the last settings. An index would halve the rate of inserts.",
    statements: [
      "server/sessions/history/earlier-conversation.ts: 'context.restored'",
      "server/sessions/history/history.ts: json ->> '$.turnId' = ?",
      "server/sessions/restoring/rewind-queries.ts: json ->> '$.turnId' = ?",
      "server/sessions/restoring/rewind-queries.ts: AS code FROM events",
      "server/files/workspace/versions/file-versions.ts: AS code FROM events",
      "server/sessions/agent/settings/last-settings.ts: WHERE type IN (?, ?, ?) ORDER BY seq DESC LIMIT 1",
    ],
  },
  {
    reason: "Ends within the first rows: few turns are open, and the reader of a room stops at the first old event.",
    statements: [
      "server/core/storage/projections/room-database.ts: WHERE log = ? ORDER BY seq DESC",
      "server/core/storage/projections/session-database.ts: WHERE state IN ('running', 'ended') LIMIT 1",
    ],
  },
  {
    reason:
      "Reads a page in the order of an index, and skips the rows that a further filter rejects. An index for each would slow down turns.",
    statements: [
      "server/billing/ledger-reader.ts: kind = ?",
      "server/billing/ledger-reader.ts: created_at",
      "server/billing/ledger-reader.ts: session_id = ? AND user_id = ?",
      "server/sessions/session-store.ts: ORDER BY updated_at DESC",
      "server/files/uploads/uploads.ts: WHERE number < ? AND",
    ],
  },
  {
    reason: "Sorts the rows whose random IDs have a prefix. Four characters select one of 65,536.",
    statements: ["server/sessions/session-store.ts: id >= ? AND id < ?"],
  },
  {
    reason: "Reads rows of which only a limited number, or those of a limited time, are kept.",
    statements: [
      "packages/rooms/src/folder.ts: AND ts > ?",
      "server/features/automations/run-store.ts: DELETE FROM automation_runs WHERE automation_id = ?",
      "server/features/automations/run-store.ts: AND status = 'failed' ORDER BY number DESC",
      "server/features/automations/limits/causing-run.ts: WHERE created_at > ?",
      "server/core/jobs/job-store.ts: state = 'dead'",
      "server/core/jobs/job-store.ts: ORDER BY number DESC",
      "server/features/notifications/inbox/inbox-store.ts: WHERE user_id = ? AND is_listed = 1",
      "server/features/rooms/room-logs.ts: SET pruned_seq",
      "server/features/rooms/room-logs.ts: AND ts < ? AND seq <=",
      "server/features/import-export/transfer-store.ts: FROM transfers JOIN jobs",
      "server/features/import-export/transfer-store.ts: FROM transfers WHERE created_by = ?",
      "server/features/webhooks/delivery-store.ts: WHERE webhook_id = ? AND state =",
    ],
  },
  {
    reason: "Reads one page by its keys. The tables or columns are known only at run time.",
    statements: [
      "server/features/search/sqlite/matcher.ts: SELECT documents.?",
      "server/features/search/sqlite/matcher.ts: SELECT rowid FROM ?",
    ],
  },
  {
    reason: "Inserts one row into a table or columns that are known only at run time.",
    statements: [
      "server/features/search/sqlite/document-writer.ts: VALUES ('flush')",
      "server/features/search/sqlite/word-tables.ts: VALUES ('merge'",
    ],
  },
];

/** Tables of PostgreSQL that may be scanned. */
export const SMALL_IN_POSTGRES: ReadonlySet<string> = new Set(["beats", "cluster", "commits", "config_state", "gateways", "registries"]);

export const POSTGRES_EXCEPTIONS: readonly Exception[] = [
  {
    reason: "Reads the claims of the kind `unstored` by the prefix of their key. They exist only while the bucket fails.",
    statements: ["server/cluster/bucket/sessions/unstored-claims.ts: array_agg", "server/cluster/placement/placement-table.ts: UNION ALL"],
  },
  {
    reason: "Runs when a gateway starts or takes over, in a sweep, or for a command of an operator.",
    statements: [
      "server/app/commands/doctor/check-cluster.ts: FROM log",
      "server/cluster/bucket/key-files/key-rows.ts",
      "server/cluster/bucket/key-files/move-key-files.ts",
      "server/cluster/claims/adoption.ts",
      "server/cluster/configuration/move-configuration.ts",
      "server/cluster/identity/move-accounts.ts",
      "server/cluster/counters.ts: WHERE ends_at <= now()",
      "server/cluster/membership/membership.ts: DELETE FROM takeovers",
      "server/cluster/move/",
      "server/cluster/operators/",
      "server/cluster/tenants/tenant-remains.ts",
    ],
  },
  {
    reason: "Only the identity process creates the tables of accounts. Its statements for requests are checked in SQLite.",
    statements: ["server/identity/provider/store/postgres-"],
  },
  {
    reason: "Their tables exist only while a cluster is migrated.",
    statements: ["server/cluster/snapshots/stored-snapshots.ts"],
  },
  {
    reason: "Reads by a key. The tables or columns are known only at run time.",
    statements: [
      "server/cluster/registries/registries.ts: DELETE FROM ?",
      "server/cluster/registries/tenants-where.ts",
      "server/cluster/search/matcher.ts: WHERE id = ANY",
    ],
  },
  {
    reason: "A part of other statements, with which it is checked.",
    statements: [
      "server/cluster/registries/dialect.ts",
      "server/cluster/registries/statement-calls.ts",
      "server/cluster/logs/log-table.ts: DELETE FROM log USING writer WHERE log_id = ANY ($10",
      "server/cluster/logs/log-table.ts: SELECT unnest($10",
    ],
  },
];

/** Statements of registries and of the platform that PostgreSQL rejects, or for which it reads more than SQLite. */
export const SHARED_EXCEPTIONS: readonly Exception[] = [
  {
    reason: "Compares one short column of a tenant's landings. See `OVERRIDES` in the schema of a cluster for the lack of an index.",
    statements: ["server/repositories/landings/landing-store.ts: job = ?"],
  },
  {
    reason: "Sorts the files that a sweep removes.",
    statements: ["server/files/uploads/uploads.ts: WHERE used_at IS NULL"],
  },
  {
    reason: "Scans only while the table has the few rows of its first statistics.",
    statements: ["server/features/integrations/conversations/conversation-store.ts: AND session_id IN"],
  },
  {
    reason: "Runs once when a gateway opens a tenant, and scans in SQLite too.",
    statements: ["server/sessions/api/sharing/attempt-access.ts: attempt.attempt_of IS NULL"],
  },
  {
    reason: "Deletes each row that it reads.",
    statements: ["server/transports/rest/idempotency.ts: WHERE created_at < ?", "server/core/request/listing.ts: WHERE created_at < ?"],
  },
  {
    reason: "Each row of the inner loop counts towards the limit.",
    statements: ["server/sessions/session-store.ts: FROM term_suffixes"],
  },
  {
    reason: "Sorts the sessions of one folder. A path is too long for an index that has an order.",
    statements: ["server/sessions/session-store.ts: cwd = ?"],
  },
];

/** The intended differences between the tables of both engines. */
export const SCHEMA_DIFFERENCES: readonly string[] = [
  // No statement needs them, and they would mislead the planner.
  ...["credit_ledger index credit_ledger_held: only in SQLite", "files index files_counted: only in SQLite"],
  // Finds the jobs of a gateway that is gone.
  "jobs index jobs_taken: only in PostgreSQL",
  // See `OVERRIDES` in the schema of a cluster.
  "landings index landings_by_job: only in SQLite",
  // The unique index is on a hash.
  ...["repositories index repositories_by_location: only in PostgreSQL", "repositories unique location: only in SQLite"],
];
