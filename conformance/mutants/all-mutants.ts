import { ACCESS_MUTANTS } from "./access-mutants.ts";
import { ACP_MUTANTS } from "./acp-mutants.ts";
import { ACTIVITY_MUTANTS } from "./activity-mutants.ts";
import { AGENT_REPORT_MUTANTS } from "./agent-report-mutants.ts";
import { AGENT_START_MUTANTS } from "./agent-start-mutants.ts";
import { AUTOMATION_MUTANTS } from "./automation-mutants.ts";
import { BILLING_MUTANTS } from "./billing-mutants.ts";
import { CHANGE_MUTANTS } from "./change-mutants.ts";
import { CHECKPOINT_MUTANTS } from "./checkpoint-mutants.ts";
import { COMPARISON_MUTANTS } from "./comparison-mutants.ts";
import { CONCORDANCE_MUTANTS } from "./concordance-mutants.ts";
import { CONNECTION_MUTANTS } from "./connection-mutants.ts";
import { EPOCH_MUTANTS } from "./epoch-mutants.ts";
import { FILE_VERSION_MUTANTS } from "./file-version-mutants.ts";
import { FORK_MUTANTS } from "./fork-mutants.ts";
import { FRONT_END_MUTANTS } from "./front-end-mutants.ts";
import { GATEWAY_LIST_MUTANTS } from "./gateway-list-mutants.ts";
import { IDENTITY_MUTANTS } from "./identity-mutants.ts";
import { JOB_MUTANTS } from "./job-mutants.ts";
import { JOURNAL_MUTANTS } from "./journal-mutants.ts";
import { MCP_MUTANTS } from "./mcp-mutants.ts";
import type { Mutant } from "./mutant.ts";
import { NETWORK_MUTANTS } from "./network-mutants.ts";
import { NOTIFICATION_MUTANTS } from "./notification-mutants.ts";
import { OUTLIVING_MUTANTS } from "./outliving-mutants.ts";
import { OUTPUT_MUTANTS } from "./output-mutants.ts";
import { PROCESS_MUTANTS } from "./process-mutants.ts";
import { REGISTRATION_MUTANTS } from "./registration-mutants.ts";
import { REST_MUTANTS } from "./rest-mutants.ts";
import { ROOM_MUTANTS } from "./room-mutants.ts";
import { SEARCH_MUTANTS } from "./search-mutants.ts";
import { SESSION_MUTANTS } from "./session-mutants.ts";
import { TENANT_AGENT_MUTANTS } from "./tenant-agent-mutants.ts";
import { TENANT_MUTANTS } from "./tenant-mutants.ts";
import { TRANSFER_MUTANTS } from "./transfer-mutants.ts";
import { TURN_CALL_MUTANTS } from "./turn-call-mutants.ts";
import { TURN_MUTANTS } from "./turn-mutants.ts";
import { TURN_SNAPSHOT_MUTANTS } from "./turn-snapshot-mutants.ts";
import { UPLOAD_MUTANTS } from "./upload-mutants.ts";
import { WEBHOOK_MUTANTS } from "./webhook-mutants.ts";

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
  ...FILE_VERSION_MUTANTS,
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
