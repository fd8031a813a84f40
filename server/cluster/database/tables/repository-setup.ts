import { inByteOrder, tenantView } from "./scopes.ts";

/** Columns for the command that starts an application, the reviews of set-up files, and the use of the user's own login. */
export const REPOSITORY_SETUP_COLUMNS = inByteOrder(`
  ALTER TABLE registry_repositories ADD run_command text, ADD reviewed_setups text, ADD own_login text;
  ${tenantView("repositories")}`);

/** Column for the pattern by which the branches of sessions are named. */
export const BRANCH_PATTERN_COLUMN = inByteOrder(`
  ALTER TABLE registry_repositories ADD branch_pattern text;
  ${tenantView("repositories")}`);

/** Column for the labels that the workers of a repository's sessions need. */
export const WORKER_LABELS_COLUMN = inByteOrder(`
  ALTER TABLE registry_repositories ADD worker_labels text;
  ${tenantView("repositories")}`);

/** Columns for the consent to a repository's programs, and for the authorship of sessions. */
export const TRUST_COLUMNS = inByteOrder(`
  ALTER TABLE registry_repositories ADD is_trusted bigint NOT NULL DEFAULT 1, ADD accepted_versions text;
  ${tenantView("repositories")}
  ALTER TABLE registry_sessions ADD authorship text;
  ${tenantView("sessions")}`);
