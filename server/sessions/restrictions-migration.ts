/** Restrictions of a session. */
export const RESTRICTIONS_COLUMN = {
  database: "registry",
  version: 21,
  part: 3,
  sql: "ALTER TABLE sessions ADD COLUMN restrictions TEXT;",
} as const;
