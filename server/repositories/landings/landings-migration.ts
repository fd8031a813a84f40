/** Tables of landings and of the test runs of sessions, in the registry of a tenant. */
export const LANDING_TABLES = {
  database: "registry",
  version: 33,
  part: 3,
  sql: `
  CREATE TABLE landings (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    session_id TEXT NOT NULL REFERENCES sessions (id) ON DELETE CASCADE,
    -- The repository and the base. Null once the landing has ended.
    queue TEXT,
    phase TEXT NOT NULL,
    has_lane INTEGER NOT NULL,
    step INTEGER NOT NULL,
    version INTEGER NOT NULL,
    -- The whole landing as JSON. The columns above repeat its fields for queries.
    document TEXT NOT NULL
  ) STRICT;
  CREATE INDEX landings_by_session ON landings (session_id, number);
  CREATE INDEX landings_by_queue ON landings (queue, number) WHERE queue IS NOT NULL;
  CREATE INDEX landings_open ON landings (number) WHERE queue IS NOT NULL;

  -- The latest test run of each session.
  CREATE TABLE session_tests (
    session_id TEXT PRIMARY KEY REFERENCES sessions (id) ON DELETE CASCADE,
    id TEXT NOT NULL,
    -- As JSON.
    document TEXT NOT NULL
  ) STRICT;

  -- The status of the latest landing, as JSON.
  ALTER TABLE sessions ADD COLUMN landing TEXT;
`,
} as const;

/** The table in which landings remember their test runs. */
export const TEST_RESULT_TABLE = {
  database: "registry",
  version: 34,
  part: 6,
  sql: `
  CREATE TABLE test_results (
    repository_id TEXT NOT NULL,
    -- Digest of the commands and of the sandbox's rules.
    conditions TEXT NOT NULL,
    tree TEXT NOT NULL,
    -- The session whose landing has run the tests.
    session_id TEXT NOT NULL REFERENCES sessions (id) ON DELETE CASCADE,
    -- 0 after a pass.
    failures INTEGER NOT NULL,
    ended_at INTEGER NOT NULL,
    duration INTEGER NOT NULL,
    -- The output and status, as JSON.
    document TEXT NOT NULL,
    PRIMARY KEY (repository_id, conditions, tree)
  ) STRICT;
  CREATE INDEX test_results_by_session ON test_results (session_id);
`,
} as const;

/** The column by which the landings of one plan are listed. */
export const LANDING_JOB_COLUMN = {
  database: "registry",
  version: 34,
  part: 7,
  sql: `
  ALTER TABLE landings ADD COLUMN job TEXT;
  CREATE INDEX landings_by_job ON landings (job, number) WHERE job IS NOT NULL;
`,
} as const;
