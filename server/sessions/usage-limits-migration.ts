/** Table of the usage limits of agents, in the registry of a tenant. */
export const USAGE_LIMIT_TABLE = {
  database: "registry",
  version: 34,
  sql: `
  CREATE TABLE usage_limits (
    -- Empty for the sign-in that the members share.
    user_id TEXT NOT NULL,
    agent_type TEXT NOT NULL,
    -- JSON: what the agent has reported for this sign-in.
    report TEXT,
    -- JSON: the member's standing choice.
    choice TEXT,
    PRIMARY KEY (user_id, agent_type)
  ) STRICT, WITHOUT ROWID;
`,
} as const;
