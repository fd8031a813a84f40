import { firstStatistics } from "./first-statistics.ts";
import { inByteOrder, scopedToTenant, TENANT, tenantView } from "./scopes.ts";

const TABLES = inByteOrder(`
  CREATE TABLE registry_landings (
    number bigint, id text NOT NULL, session_id text NOT NULL, queue text, phase text NOT NULL, has_lane bigint NOT NULL,
    step bigint NOT NULL, version bigint NOT NULL, document text NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  CREATE INDEX landings_by_session ON registry_landings (tenant_id, session_id, number);
  CREATE INDEX landings_by_queue ON registry_landings (tenant_id, queue, number) WHERE queue IS NOT NULL;
  CREATE INDEX landings_open ON registry_landings (tenant_id, number) WHERE queue IS NOT NULL;
  ${scopedToTenant("landings", "number")}

  CREATE TABLE registry_session_tests (
    session_id text, id text NOT NULL, document text NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, session_id)
  );
  ${scopedToTenant("session_tests")}

  ALTER TABLE registry_sessions ADD landing text;
  ${tenantView("sessions")}`);

const OF_SESSION = "FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE";

/** Landings and the test runs of sessions, as in a registry. */
export const LANDING_TABLES = `${TABLES}
  ${firstStatistics("relname IN ('registry_landings', 'registry_session_tests')")}
  ALTER TABLE registry_landings ADD ${OF_SESSION};
  ALTER TABLE registry_session_tests ADD ${OF_SESSION};`;
