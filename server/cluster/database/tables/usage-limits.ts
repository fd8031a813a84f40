import { firstStatistics } from "./first-statistics.ts";
import { inByteOrder, scopedToTenant, TENANT } from "./scopes.ts";

const TABLE = inByteOrder(`
  CREATE TABLE registry_usage_limits (
    user_id text NOT NULL, agent_type text NOT NULL, report text, choice text, ${TENANT},
    PRIMARY KEY (tenant_id, user_id, agent_type)
  );
  ${scopedToTenant("usage_limits")}`);

/** Usage limits of agents, as in a registry. */
export const USAGE_LIMIT_TABLE = `${TABLE}
  ${firstStatistics("relname = 'registry_usage_limits'")}`;
