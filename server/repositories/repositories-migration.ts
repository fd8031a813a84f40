export const REPOSITORY_TABLES = {
  database: "registry",
  version: 18,
  sql: `
  CREATE TABLE repositories (
    -- In the order of registration.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL,
    kind TEXT NOT NULL,
    location TEXT NOT NULL UNIQUE,
    credential TEXT,
    setup_command TEXT,
    -- As JSON.
    copy_files TEXT,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    version INTEGER NOT NULL
  ) STRICT;

  ALTER TABLE sessions ADD COLUMN in_place_folder TEXT;
  -- As JSON.
  ALTER TABLE sessions ADD COLUMN source TEXT;
  ALTER TABLE sessions ADD COLUMN changes TEXT;
  ALTER TABLE sessions ADD COLUMN pull_request TEXT;
`,
} as const;

/** Columns for the command that starts an application, the reviews of set-up files, and the use of the user's own login. */
export const REPOSITORY_SETUP_COLUMNS = {
  database: "registry",
  version: 28,
  sql: `
  ALTER TABLE repositories ADD COLUMN run_command TEXT;
  -- As JSON.
  ALTER TABLE repositories ADD COLUMN reviewed_setups TEXT;
  ALTER TABLE repositories ADD COLUMN own_login TEXT;
`,
} as const;

/** Column for the pattern by which the branches of sessions are named. */
export const BRANCH_PATTERN_COLUMN = {
  database: "registry",
  version: 29,
  sql: "ALTER TABLE repositories ADD COLUMN branch_pattern TEXT;",
} as const;

/** Column for the labels that the workers of a repository's sessions need, as JSON. */
export const WORKER_LABELS_COLUMN = {
  database: "registry",
  version: 32,
  sql: "ALTER TABLE repositories ADD COLUMN worker_labels TEXT;",
} as const;

/** Columns for the consent to a repository's programs, and for the authorship of sessions. A registration that exists counts as consent. */
export const TRUST_COLUMNS = {
  database: "registry",
  version: 33,
  sql: `
  ALTER TABLE repositories ADD COLUMN is_trusted INTEGER NOT NULL DEFAULT 1;
  -- As JSON.
  ALTER TABLE repositories ADD COLUMN accepted_versions TEXT;
  -- Who has directed the session: creator, inherited or others.
  ALTER TABLE sessions ADD COLUMN authorship TEXT;
`,
} as const;

/** Column for the project to which the consent for a repository belongs, as JSON. An existing one gets the project that is there. */
export const PROJECT_COLUMN = {
  database: "registry",
  version: 34,
  part: 2,
  sql: "ALTER TABLE repositories ADD COLUMN project TEXT;",
} as const;

/** Column for the filters of git that the files of a repository do not need, as JSON. */
export const UNNEEDED_FILTERS_COLUMN = {
  database: "registry",
  version: 34,
  part: 4,
  sql: "ALTER TABLE repositories ADD COLUMN unneeded_filters TEXT;",
} as const;

/** Column for the command that updates lock files, formats code and runs generators. */
export const FIX_COMMAND_COLUMN = {
  database: "registry",
  version: 34,
  part: 5,
  sql: "ALTER TABLE repositories ADD COLUMN fix_command TEXT;",
} as const;
