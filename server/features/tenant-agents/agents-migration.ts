/** Tables of the agents of a tenant. */
export const AGENT_TABLES = {
  database: "registry",
  version: 19,
  sql: `
  -- Agents that the tenant has added. Their keys are credentials.
  CREATE TABLE agents (
    agent_type TEXT PRIMARY KEY,
    -- As JSON.
    definition TEXT NOT NULL,
    -- Random; changes with every write.
    revision TEXT NOT NULL,
    updated_at INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;
`,
} as const;
