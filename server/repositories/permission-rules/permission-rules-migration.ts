/** Table of permission rules. */
export const PERMISSION_RULE_TABLE = {
  database: "registry",
  version: 28,
  part: 2,
  sql: `
  -- Commands and tools that members have always allowed in a repository.
  CREATE TABLE permission_rules (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    user_id TEXT NOT NULL,
    -- Null for a repository of the GitHub integration, which its name identifies.
    repository_id TEXT,
    repository_name TEXT NOT NULL,
    agent_type TEXT NOT NULL,
    scope TEXT NOT NULL,
    pattern TEXT NOT NULL,
    created_at INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX permission_rules_by_user ON permission_rules (user_id, number);
  `,
} as const;
