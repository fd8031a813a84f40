/** Tables of MCP servers. */
export const MCP_SERVER_TABLES = {
  database: "registry",
  version: 16,
  part: 1,
  sql: `
  -- MCP servers that users have set.
  CREATE TABLE mcp_servers (
    id TEXT PRIMARY KEY,
    -- Path of the session or the agent: sessions/ID, agents/TYPE.
    owner TEXT NOT NULL,
    -- Null for a server of an agent.
    session_id TEXT REFERENCES sessions (id) ON DELETE CASCADE,
    name TEXT NOT NULL,
    -- The parts that are not secret, as JSON.
    summary TEXT NOT NULL,
    -- JSON, encrypted.
    config TEXT NOT NULL,
    UNIQUE (owner, name)
  ) STRICT;
  CREATE INDEX mcp_servers_by_session ON mcp_servers (session_id);
  `,
} as const;
