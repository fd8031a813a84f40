/** The time at which a session was imported. The journal has that of earlier imports. */
export const IMPORT_TIME_COLUMN = {
  database: "registry",
  version: 34,
  sql: `
  ALTER TABLE sessions ADD COLUMN imported_at INTEGER;
  UPDATE sessions SET imported_at = (SELECT max(time) FROM journal WHERE subject = 'sessions/' || sessions.id AND type = 'session.imported')
  WHERE copied_seq > 0 OR last_seq = 0;
`,
} as const;
