/** Table of personal credentials. */
export const PERSONAL_CREDENTIAL_TABLES = {
  database: "registry",
  version: 17,
  sql: `
  -- Credentials that members have stored for their own sessions.
  CREATE TABLE personal_credentials (
    -- Changes with the value.
    id TEXT PRIMARY KEY,
    user_id TEXT NOT NULL,
    name TEXT NOT NULL,
    -- Encrypted.
    value TEXT NOT NULL,
    updated_at INTEGER NOT NULL,
    last_used_at INTEGER,
    UNIQUE (user_id, name)
  ) STRICT;

  -- Whose keys and sign-ins the agent uses: shared, undecided or personal.
  ALTER TABLE sessions ADD COLUMN credential_scope TEXT NOT NULL DEFAULT 'shared';
  `,
} as const;
