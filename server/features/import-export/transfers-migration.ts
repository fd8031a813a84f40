/** Tables of exports and imports, in the registry of a tenant. */
export const TRANSFER_TABLES = {
  database: "registry",
  version: 13,
  part: 2,
  sql: `
  -- Exports and imports. Their jobs have the request and the progress.
  CREATE TABLE transfers (
    -- In the order of the requests.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE REFERENCES jobs (id) ON DELETE CASCADE,
    -- export, import
    kind TEXT NOT NULL,
    created_by TEXT NOT NULL,
    -- The report or the error, as JSON; null until the job is done.
    result TEXT,
    -- As JSON.
    problems TEXT NOT NULL DEFAULT '[]'
  ) STRICT;
  CREATE INDEX transfers_by_user ON transfers (created_by, kind, number);

  -- Items that an import has begun to add, until it is done. Its next attempt counts them, and removes what is incomplete.
  CREATE TABLE imported_items (
    import_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    key TEXT NOT NULL,
    PRIMARY KEY (import_id, kind, key)
  ) STRICT, WITHOUT ROWID;
`,
} as const;
