/** Tables of comparisons, in the registry of a tenant. */
export const COMPARISON_TABLES = {
  database: "registry",
  version: 25,
  sql: `
  CREATE TABLE comparisons (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    -- The session from which the attempts are forked.
    session_id TEXT NOT NULL REFERENCES sessions (id) ON DELETE CASCADE,
    state TEXT NOT NULL,
    -- The request, as JSON.
    task TEXT NOT NULL,
    -- Attempts and test runs, as JSON.
    progress TEXT NOT NULL,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    updated_at INTEGER NOT NULL,
    version INTEGER NOT NULL,
    -- As JSON. The last column, because it can be large and is rarely read.
    attachments TEXT
  ) STRICT;
  CREATE INDEX comparisons_by_session ON comparisons (session_id, number);
  CREATE INDEX comparisons_by_state ON comparisons (state, number);

  -- The sessions of attempts. A row precedes its session.
  CREATE TABLE comparison_attempts (
    session_id TEXT PRIMARY KEY,
    comparison_id TEXT NOT NULL REFERENCES comparisons (id) ON DELETE CASCADE
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX comparison_attempts_by_comparison ON comparison_attempts (comparison_id);

  CREATE TABLE comparison_outputs (
    comparison_id TEXT NOT NULL REFERENCES comparisons (id) ON DELETE CASCADE,
    run_id TEXT NOT NULL,
    -- The end of the output.
    tail TEXT NOT NULL,
    output TEXT NOT NULL,
    PRIMARY KEY (comparison_id, run_id)
  ) STRICT;

  ALTER TABLE repositories ADD COLUMN test_command TEXT;
  -- As JSON.
  ALTER TABLE repositories ADD COLUMN test_paths TEXT;
  ALTER TABLE repositories ADD COLUMN test_time_limit_ms INTEGER;
`,
} as const;
