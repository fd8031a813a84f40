// Generated from server/**/*-migration.ts by `npm run generate`. Do not edit.

import { type Migration, orderMigrations } from "../core/storage/schema/schema.ts";
import { CACHE_WRITE_COLUMN } from "../billing/cache-writes-migration.ts";
import { UNCHARGED_TURN_TABLES } from "../billing/uncharged-turns-migration.ts";
import { JOB_TABLES } from "../core/jobs/jobs-migration.ts";
import { LOOKUP_TABLES } from "../core/storage/schema/lookups-migration.ts";
import { AUTOMATION_TABLES } from "./automations/automations-migration.ts";
import { GITHUB_POST_COLUMN } from "./automations/posts/github-posts-migration.ts";
import { UNATTENDED_WORK_TABLES } from "./automations/unattended-work-migration.ts";
import { PERSONAL_CREDENTIAL_TABLES } from "./credentials/personal-migration.ts";
import { TRANSFER_TABLES } from "./import-export/transfers-migration.ts";
import { NOTIFICATION_TABLES } from "./notifications/notifications-migration.ts";
import { ROOM_AGENT_TABLES } from "./rooms/agents/room-agents-migration.ts";
import { VISITOR_USE_COLUMN } from "./rooms/agents/room-agents-migration.ts";
import { AGENT_TABLES } from "./tenant-agents/agents-migration.ts";
import { TENANT_TABLES } from "./tenants/tenants-migration.ts";
import { WEBHOOK_TABLES } from "./webhooks/webhooks-migration.ts";
import { QUOTA_TABLES } from "../files/uploads/quota-migration.ts";
import { UPLOAD_TABLES } from "../files/uploads/uploads-migration.ts";
import { DIRECTORY_TABLES } from "../identity/people/directory/directory-migration.ts";
import { UNVERIFIED_EMAIL_COLUMN } from "../identity/people/members/members-migration.ts";
import { COMPARISON_TABLES } from "../repositories/comparisons/comparisons-migration.ts";
import { GITHUB_SESSIONS } from "../repositories/github-sessions-migration.ts";
import { LANDING_TABLES } from "../repositories/landings/landings-migration.ts";
import { TEST_RESULT_TABLE } from "../repositories/landings/landings-migration.ts";
import { LANDING_JOB_COLUMN } from "../repositories/landings/landings-migration.ts";
import { PERMISSION_RULE_TABLE } from "../repositories/permission-rules/permission-rules-migration.ts";
import { SESSION_PUSHES_TABLE } from "../repositories/remotes/session-pushes-migration.ts";
import { REPOSITORY_TABLES } from "../repositories/repositories-migration.ts";
import { REPOSITORY_SETUP_COLUMNS } from "../repositories/repositories-migration.ts";
import { BRANCH_PATTERN_COLUMN } from "../repositories/repositories-migration.ts";
import { WORKER_LABELS_COLUMN } from "../repositories/repositories-migration.ts";
import { TRUST_COLUMNS } from "../repositories/repositories-migration.ts";
import { PROJECT_COLUMN } from "../repositories/repositories-migration.ts";
import { UNNEEDED_FILTERS_COLUMN } from "../repositories/repositories-migration.ts";
import { FIX_COMMAND_COLUMN } from "../repositories/repositories-migration.ts";
import { REVIEW_TABLE } from "../repositories/reviews/reviews-migration.ts";
import { VISIBILITY_TABLES } from "../sessions/api/sharing/visibility-migration.ts";
import { ATTEMPT_ACCESS_COLUMNS } from "../sessions/api/sharing/visibility-migration.ts";
import { IMPORT_TIME_COLUMN } from "../sessions/import-time-migration.ts";
import { INSTRUCTIONS_COLUMN } from "../sessions/instructions-migration.ts";
import { MCP_SERVER_TABLES } from "../sessions/mcp/mcp-servers-migration.ts";
import { NAME_INDEX_TABLES } from "../sessions/name-index-migration.ts";
import { RESTRICTIONS_COLUMN } from "../sessions/restrictions-migration.ts";
import { STATUS_TABLES } from "../sessions/status-migration.ts";

/** The migrations that features declare. They are listed apart from the modules, because storage opens before any module exists. */
export const DECLARED_MIGRATIONS: readonly Migration[] = [
  CACHE_WRITE_COLUMN,
  UNCHARGED_TURN_TABLES,
  JOB_TABLES,
  LOOKUP_TABLES,
  AUTOMATION_TABLES,
  GITHUB_POST_COLUMN,
  UNATTENDED_WORK_TABLES,
  PERSONAL_CREDENTIAL_TABLES,
  TRANSFER_TABLES,
  NOTIFICATION_TABLES,
  ROOM_AGENT_TABLES,
  VISITOR_USE_COLUMN,
  AGENT_TABLES,
  TENANT_TABLES,
  WEBHOOK_TABLES,
  QUOTA_TABLES,
  UPLOAD_TABLES,
  DIRECTORY_TABLES,
  UNVERIFIED_EMAIL_COLUMN,
  COMPARISON_TABLES,
  GITHUB_SESSIONS,
  LANDING_TABLES,
  TEST_RESULT_TABLE,
  LANDING_JOB_COLUMN,
  PERMISSION_RULE_TABLE,
  SESSION_PUSHES_TABLE,
  REPOSITORY_TABLES,
  REPOSITORY_SETUP_COLUMNS,
  BRANCH_PATTERN_COLUMN,
  WORKER_LABELS_COLUMN,
  TRUST_COLUMNS,
  PROJECT_COLUMN,
  UNNEEDED_FILTERS_COLUMN,
  FIX_COMMAND_COLUMN,
  REVIEW_TABLE,
  VISIBILITY_TABLES,
  ATTEMPT_ACCESS_COLUMNS,
  IMPORT_TIME_COLUMN,
  INSTRUCTIONS_COLUMN,
  MCP_SERVER_TABLES,
  NAME_INDEX_TABLES,
  RESTRICTIONS_COLUMN,
  STATUS_TABLES,
];

/** The migrations of all databases. */
export const MIGRATIONS = orderMigrations(DECLARED_MIGRATIONS);
