/** Tables of `platform.db` for tenants and flags. */
export const TENANT_TABLES = {
  database: "platform",
  version: 2,
  sql: `
  -- Tenants that operators have created or changed. All others with a registry are active.
  CREATE TABLE tenants (
    id TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    note TEXT NOT NULL,
    -- active, suspended, archived, purging, purged
    state TEXT NOT NULL,
    -- As JSON; set when the tenant is archived or purged, because its registry is not read afterwards.
    totals TEXT,
    -- Names of the steps of a purge that are complete, as JSON.
    purged_steps TEXT NOT NULL DEFAULT '[]',
    created_at INTEGER NOT NULL,
    state_changed_at INTEGER NOT NULL,
    version INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;

  -- All flags as JSON, in one row.
  CREATE TABLE flags (
    document TEXT NOT NULL,
    version INTEGER NOT NULL
  ) STRICT;
  INSERT INTO flags VALUES ('[]', 1);

  -- Requests of operators. The columns are those of a registry.
  CREATE TABLE idempotent_requests (
    user_id TEXT NOT NULL,
    key TEXT NOT NULL,
    fingerprint TEXT NOT NULL,
    status INTEGER,
    headers TEXT,
    body TEXT,
    created_at INTEGER NOT NULL,
    PRIMARY KEY (user_id, key)
  ) STRICT;
`,
} as const;
