import { ACCESS_MUTANTS, IDENTITY_MUTANTS } from "./definitions/access-mutants.ts";
import { ACP_MUTANTS } from "./definitions/acp-mutants.ts";
import { ACTIVITY_MUTANTS } from "./definitions/activity-mutants.ts";
import {
  AGENT_REPORT_MUTANTS,
  AGENT_START_MUTANTS,
  MCP_MUTANTS,
  OUTLIVING_MUTANTS,
  TENANT_AGENT_MUTANTS,
} from "./definitions/agent-mutants.ts";
import { AUTOMATION_MUTANTS } from "./definitions/automation-mutants.ts";
import { BILLING_MUTANTS } from "./definitions/billing-mutants.ts";
import { COMPARISON_MUTANTS } from "./definitions/comparison-mutants.ts";
import { CONCORDANCE_MUTANTS } from "./definitions/concordance-mutants.ts";
import { CONNECTION_MUTANTS } from "./definitions/connection-mutants.ts";
import { JOB_MUTANTS, TRANSFER_MUTANTS } from "./definitions/job-mutants.ts";
import { JOURNAL_MUTANTS, WEBHOOK_MUTANTS } from "./definitions/journal-mutants.ts";
import { LANDING_MUTANTS } from "./definitions/landing-mutants.ts";
import { NETWORK_MUTANTS } from "./definitions/network-mutants.ts";
import { NOTIFICATION_MUTANTS } from "./definitions/notification-mutants.ts";
import { GATEWAY_LIST_MUTANTS, TENANT_MUTANTS } from "./definitions/operator-mutants.ts";
import { OUTPUT_MUTANTS } from "./definitions/output-mutants.ts";
import { FRONT_END_MUTANTS, REST_MUTANTS } from "./definitions/rest-mutants.ts";
import { ROOM_MUTANTS } from "./definitions/room-mutants.ts";
import { SEARCH_MUTANTS } from "./definitions/search-mutants.ts";
import { EPOCH_MUTANTS, FORK_MUTANTS, SESSION_MUTANTS, TURN_SNAPSHOT_MUTANTS } from "./definitions/session-mutants.ts";
import { TURN_CALL_MUTANTS, TURN_MUTANTS } from "./definitions/turn-mutants.ts";
import { UPLOAD_MUTANTS } from "./definitions/upload-mutants.ts";
import {
  CHANGE_MUTANTS,
  CHECKPOINT_MUTANTS,
  FILE_VERSION_MUTANTS,
  PROCESS_MUTANTS,
  REGISTRATION_MUTANTS,
  STORAGE_MUTANTS,
} from "./definitions/workspace-mutants.ts";
import type { Mutant } from "./mutant.ts";

export const MUTANTS: readonly Mutant[] = [
  ...CONNECTION_MUTANTS,
  ...IDENTITY_MUTANTS,
  ...SESSION_MUTANTS,
  ...TURN_MUTANTS,
  ...OUTPUT_MUTANTS,
  ...OUTLIVING_MUTANTS,
  ...AGENT_START_MUTANTS,
  ...TURN_SNAPSHOT_MUTANTS,
  ...AGENT_REPORT_MUTANTS,
  ...MCP_MUTANTS,
  ...CHANGE_MUTANTS,
  ...COMPARISON_MUTANTS,
  ...LANDING_MUTANTS,
  ...FILE_VERSION_MUTANTS,
  ...STORAGE_MUTANTS,
  ...CHECKPOINT_MUTANTS,
  ...ACTIVITY_MUTANTS,
  ...FRONT_END_MUTANTS,
  ...TURN_CALL_MUTANTS,
  ...PROCESS_MUTANTS,
  ...UPLOAD_MUTANTS,
  ...ACCESS_MUTANTS,
  ...BILLING_MUTANTS,
  ...SEARCH_MUTANTS,
  ...TRANSFER_MUTANTS,
  ...JOB_MUTANTS,
  ...JOURNAL_MUTANTS,
  ...WEBHOOK_MUTANTS,
  ...REGISTRATION_MUTANTS,
  ...ROOM_MUTANTS,
  ...TENANT_MUTANTS,
  ...TENANT_AGENT_MUTANTS,
  ...GATEWAY_LIST_MUTANTS,
  ...NOTIFICATION_MUTANTS,
  ...AUTOMATION_MUTANTS,
  ...REST_MUTANTS,
  ...NETWORK_MUTANTS,
  ...ACP_MUTANTS,
  ...CONCORDANCE_MUTANTS,
  ...EPOCH_MUTANTS,
  ...FORK_MUTANTS,
];
