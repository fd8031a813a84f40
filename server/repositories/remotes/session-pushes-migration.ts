/** Table of recent pushes by the programs of sessions, in the registry of a tenant. */
export const SESSION_PUSHES_TABLE = {
  database: "registry",
  version: 21,
  part: 4,
  sql: `
  CREATE TABLE session_pushes (
    -- Zeros if the ref was deleted.
    commit_id TEXT NOT NULL,
    ref TEXT NOT NULL,
    -- Not a reference, because webhooks about a push can arrive after its session was deleted.
    session_id TEXT NOT NULL,
    pushed_at INTEGER NOT NULL,
    PRIMARY KEY (commit_id, ref)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX session_pushes_by_time ON session_pushes (pushed_at);
`,
} as const;
