import { firstStatistics } from "./first-statistics.ts";
import { inByteOrder, scopedToTenant, TENANT, tenantView } from "./scopes.ts";

const TABLES = inByteOrder(`
  ALTER TABLE registry_sessions ADD failure text, ADD review_state text;
  ${tenantView("sessions")}
  CREATE TABLE registry_usage_limits (
    user_id text NOT NULL, agent_type text NOT NULL, report text, choice text, ${TENANT},
    PRIMARY KEY (tenant_id, user_id, agent_type)
  );
  ${scopedToTenant("usage_limits")}`);

/** Failures and reviews of sessions, and usage limits of agents, as in a registry. */
export const STATUS_TABLES = `${TABLES}
  ${firstStatistics("relname = 'registry_usage_limits'")}`;
