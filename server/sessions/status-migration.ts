/** The failure of a session's latest turn, as JSON, the state of its running review, and the usage limits of agents. */
export const STATUS_TABLES = {
  database: "registry",
  version: 33,
  part: 2,
  sql: `
  ALTER TABLE sessions ADD COLUMN failure TEXT;
  ALTER TABLE sessions ADD COLUMN review_state TEXT;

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
