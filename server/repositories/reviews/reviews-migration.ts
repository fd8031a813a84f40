/** Table of reviews, in the registry of a tenant. */
export const REVIEW_TABLE = {
  database: "registry",
  version: 30,
  sql: `
  CREATE TABLE reviews (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    session_id TEXT NOT NULL REFERENCES sessions (id) ON DELETE CASCADE,
    -- Set before that session is created.
    reviewer_session_id TEXT,
    state TEXT NOT NULL,
    step INTEGER NOT NULL,
    version INTEGER NOT NULL,
    -- The whole review as JSON. The columns above repeat its fields for queries.
    document TEXT NOT NULL
  ) STRICT;
  CREATE INDEX reviews_by_session ON reviews (session_id, number);

  -- As JSON.
  ALTER TABLE repositories ADD COLUMN auto_review TEXT;
`,
} as const;
