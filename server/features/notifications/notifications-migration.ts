/** Tables of notifications, in the registry of a tenant. */
export const NOTIFICATION_TABLES = {
  database: "registry",
  version: 12,
  part: 4,
  sql: `
  -- Notifications of people.
  CREATE TABLE inbox_items (
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    user_id TEXT NOT NULL,
    kind TEXT NOT NULL,
    title TEXT NOT NULL,
    text TEXT NOT NULL,
    -- Path of the resource that it is about.
    subject TEXT NOT NULL,
    -- Identifies what it is about within the resource: for a request of an agent, its ID.
    key TEXT NOT NULL,
    session_id TEXT REFERENCES sessions (id) ON DELETE CASCADE,
    run_id TEXT,
    -- 0 if the person wants to be notified elsewhere only.
    is_listed INTEGER NOT NULL,
    created_at INTEGER NOT NULL,
    read_at INTEGER,
    archived_at INTEGER,
    closed_at INTEGER,
    -- Time at which it was first sent to the person's devices.
    pushed_at INTEGER
  ) STRICT;
  CREATE UNIQUE INDEX inbox_items_by_key ON inbox_items (subject, key, user_id);
  CREATE INDEX inbox_items_by_user ON inbox_items (user_id, number) WHERE is_listed = 1;
  CREATE INDEX inbox_items_unread ON inbox_items (user_id) WHERE is_listed = 1 AND read_at IS NULL AND closed_at IS NULL;
  CREATE INDEX inbox_items_by_session ON inbox_items (session_id) WHERE session_id IS NOT NULL;
  CREATE INDEX inbox_items_by_age ON inbox_items (created_at);
`,
} as const;
