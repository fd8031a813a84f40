import { CACHE_WRITE_COLUMN } from "../billing/cache-writes-migration.ts";
import { UNCHARGED_TURN_TABLES } from "../billing/uncharged-turns-migration.ts";
import { JOB_TABLES } from "../core/jobs/jobs-migration.ts";
import { LOOKUP_TABLES } from "../core/storage/schema/lookups-migration.ts";
import { orderMigrations } from "../core/storage/schema/schema.ts";
import { QUOTA_TABLES } from "../files/uploads/quota-migration.ts";
import { UPLOAD_TABLES } from "../files/uploads/uploads-migration.ts";
import { DIRECTORY_TABLES } from "../identity/people/directory/directory-migration.ts";
import { UNVERIFIED_EMAIL_COLUMN } from "../identity/people/members/members-migration.ts";
import { COMPARISON_TABLES } from "../repositories/comparisons/comparisons-migration.ts";
import { GITHUB_SESSIONS } from "../repositories/github-sessions-migration.ts";
import { LANDING_JOB_COLUMN, LANDING_TABLES, TEST_RESULT_TABLE } from "../repositories/landings/landings-migration.ts";
import { PERMISSION_RULE_TABLE } from "../repositories/permission-rules/permission-rules-migration.ts";
import { SESSION_PUSHES_TABLE } from "../repositories/remotes/session-pushes-migration.ts";
import {
  BRANCH_PATTERN_COLUMN,
  FIX_COMMAND_COLUMN,
  PROJECT_COLUMN,
  REPOSITORY_SETUP_COLUMNS,
  REPOSITORY_TABLES,
  TRUST_COLUMNS,
  UNNEEDED_FILTERS_COLUMN,
  WORKER_LABELS_COLUMN,
} from "../repositories/repositories-migration.ts";
import { REVIEW_TABLE } from "../repositories/reviews/reviews-migration.ts";
import { ATTEMPT_ACCESS_COLUMNS, VISIBILITY_TABLES } from "../sessions/api/sharing/visibility-migration.ts";
import { IMPORT_TIME_COLUMN } from "../sessions/import-time-migration.ts";
import { INSTRUCTIONS_COLUMN } from "../sessions/instructions-migration.ts";
import { MCP_SERVER_TABLES } from "../sessions/mcp/mcp-servers-migration.ts";
import { NAME_INDEX_TABLES } from "../sessions/name-index-migration.ts";
import { RESTRICTIONS_COLUMN } from "../sessions/restrictions-migration.ts";
import { STATUS_TABLES } from "../sessions/status-migration.ts";
import { AGENT_TABLES } from "./agents/agents-migration.ts";
import { AUTOMATION_TABLES } from "./automations/automations-migration.ts";
import { GITHUB_POST_COLUMN } from "./automations/posts/github-posts-migration.ts";
import { UNATTENDED_WORK_TABLES } from "./automations/unattended-work-migration.ts";
import { PERSONAL_CREDENTIAL_TABLES } from "./credentials/personal-migration.ts";
import { TRANSFER_TABLES } from "./import-export/transfers-migration.ts";
import { NOTIFICATION_TABLES } from "./notifications/notifications-migration.ts";
import { ROOM_AGENT_TABLES, VISITOR_USE_COLUMN } from "./rooms/agents/room-agents-migration.ts";
import { TENANT_TABLES } from "./tenants/tenants-migration.ts";
import { WEBHOOK_TABLES } from "./webhooks/webhooks-migration.ts";

/**
 * The migrations of all databases. Each feature declares its own, with their versions, in files `*-migration.ts`. They are listed apart from
 * the modules, because storage opens before any module exists, and some commands run without a gateway.
 */
export const MIGRATIONS = orderMigrations([
  AGENT_TABLES,
  ATTEMPT_ACCESS_COLUMNS,
  AUTOMATION_TABLES,
  BRANCH_PATTERN_COLUMN,
  CACHE_WRITE_COLUMN,
  COMPARISON_TABLES,
  DIRECTORY_TABLES,
  GITHUB_POST_COLUMN,
  GITHUB_SESSIONS,
  IMPORT_TIME_COLUMN,
  INSTRUCTIONS_COLUMN,
  JOB_TABLES,
  LOOKUP_TABLES,
  MCP_SERVER_TABLES,
  NAME_INDEX_TABLES,
  NOTIFICATION_TABLES,
  PERMISSION_RULE_TABLE,
  LANDING_TABLES,
  PERSONAL_CREDENTIAL_TABLES,
  PROJECT_COLUMN,
  QUOTA_TABLES,
  REPOSITORY_SETUP_COLUMNS,
  REPOSITORY_TABLES,
  RESTRICTIONS_COLUMN,
  REVIEW_TABLE,
  ROOM_AGENT_TABLES,
  SESSION_PUSHES_TABLE,
  STATUS_TABLES,
  TENANT_TABLES,
  TEST_RESULT_TABLE,
  LANDING_JOB_COLUMN,
  UNNEEDED_FILTERS_COLUMN,
  FIX_COMMAND_COLUMN,
  TRANSFER_TABLES,
  TRUST_COLUMNS,
  UNATTENDED_WORK_TABLES,
  UNCHARGED_TURN_TABLES,
  UNVERIFIED_EMAIL_COLUMN,
  UPLOAD_TABLES,
  VISIBILITY_TABLES,
  VISITOR_USE_COLUMN,
  WEBHOOK_TABLES,
  WORKER_LABELS_COLUMN,
]);
