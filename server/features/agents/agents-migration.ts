/** Version 19 of the registry. */
export const AGENT_TABLES = `
  -- Agents that the tenant has added. Their keys are credentials.
  CREATE TABLE agents (
    agent_type TEXT PRIMARY KEY,
    -- As JSON.
    definition TEXT NOT NULL,
    -- Random; changes with every write.
    revision TEXT NOT NULL,
    updated_at INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;
`;
