/** Instructions of a session for its agent. */
export const INSTRUCTIONS_COLUMN = {
  database: "registry",
  version: 20,
  sql: "ALTER TABLE sessions ADD COLUMN instructions TEXT;",
} as const;
