import { firstStatistics } from "./first-statistics.ts";
import { inByteOrder, scopedToTenant, TENANT } from "./scopes.ts";

const TABLE = inByteOrder(`
  CREATE TABLE registry_permission_rules (
    number bigint, id text NOT NULL, user_id text NOT NULL, repository_id text, repository_name text NOT NULL, agent_type text NOT NULL,
    scope text NOT NULL, pattern text NOT NULL, created_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  CREATE INDEX permission_rules_by_user ON registry_permission_rules (tenant_id, user_id, number);
  ${scopedToTenant("permission_rules", "number")}`);

/** Permission rules, as in version 28 of a registry. */
export const PERMISSION_RULE_TABLE = `${TABLE}
  ${firstStatistics("relname = 'registry_permission_rules'")}`;
