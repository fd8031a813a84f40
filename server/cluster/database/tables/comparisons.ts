import { firstStatistics } from "./first-statistics.ts";
import { inByteOrder, scopedToTenant, TENANT, tenantView } from "./scopes.ts";

const TABLES = inByteOrder(`
  CREATE TABLE registry_comparisons (
    number bigint, id text NOT NULL, session_id text NOT NULL, state text NOT NULL, task text NOT NULL, progress text NOT NULL,
    created_by text NOT NULL, created_at bigint NOT NULL, updated_at bigint NOT NULL, version bigint NOT NULL, attachments text, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  CREATE INDEX comparisons_by_session ON registry_comparisons (tenant_id, session_id, number);
  CREATE INDEX comparisons_by_state ON registry_comparisons (tenant_id, state, number);
  ${scopedToTenant("comparisons", "number")}

  CREATE TABLE registry_comparison_attempts (
    session_id text, comparison_id text NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, session_id),
    FOREIGN KEY (tenant_id, comparison_id) REFERENCES registry_comparisons (tenant_id, id) ON DELETE CASCADE
  );
  CREATE INDEX comparison_attempts_by_comparison ON registry_comparison_attempts (tenant_id, comparison_id);
  ${scopedToTenant("comparison_attempts")}

  CREATE TABLE registry_comparison_outputs (
    comparison_id text, run_id text, tail text NOT NULL, output text NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, comparison_id, run_id),
    FOREIGN KEY (tenant_id, comparison_id) REFERENCES registry_comparisons (tenant_id, id) ON DELETE CASCADE
  );
  ${scopedToTenant("comparison_outputs")}

  ALTER TABLE registry_repositories ADD test_command text, ADD test_paths text, ADD test_time_limit_ms bigint;
  ${tenantView("repositories")}`);

/**
 * Comparisons and the test settings of repositories, as in version 25 of a registry. Only the new tables get sample rows, since others may
 * have triggers. These rows have no sessions, so that key comes last.
 */
export const COMPARISON_TABLES = `${TABLES}
  ${firstStatistics("starts_with(relname, 'registry_comparison')")}
  ALTER TABLE registry_comparisons ADD FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE;`;

/** Columns by which attempts follow the access of their sessions. */
export const ATTEMPT_ACCESS_COLUMNS = inByteOrder(`
  ALTER TABLE registry_sessions
    ADD attempt_of text, ADD has_own_access bigint NOT NULL DEFAULT 0, ADD excludes_creator bigint NOT NULL DEFAULT 0;
  ${tenantView("sessions")}
  CREATE OR REPLACE FUNCTION private_session_deleted() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO deleted_private_sessions VALUES (old.id, CASE old.excludes_creator WHEN 1 THEN '' ELSE old.created_by END)
    ON CONFLICT (tenant_id, id) DO UPDATE SET created_by = excluded.created_by;
    RETURN NULL;
  END $$;`);

/** Reviews, as in version 30 of a registry. */
export const REVIEW_TABLE = `${inByteOrder(`
  CREATE TABLE registry_reviews (
    number bigint, id text NOT NULL, session_id text NOT NULL, reviewer_session_id text, state text NOT NULL, step bigint NOT NULL,
    version bigint NOT NULL, document text NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  CREATE INDEX reviews_by_session ON registry_reviews (tenant_id, session_id, number);
  ${scopedToTenant("reviews", "number")}

  ALTER TABLE registry_repositories ADD auto_review text;
  ${tenantView("repositories")}`)}
  ${firstStatistics("relname = 'registry_reviews'")}
  ALTER TABLE registry_reviews ADD FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE;`;
