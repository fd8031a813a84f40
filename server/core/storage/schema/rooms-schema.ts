/** `data/tenants/{tenantId}/rooms.db` */
export const ROOMS_MIGRATIONS: readonly string[] = [
  `
  -- One row for each room or inbox that was used.
  CREATE TABLE logs (
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    room_id TEXT NOT NULL,
    epoch TEXT NOT NULL,
    -- The file in which the epoch began. A restored copy is another one, and starts a new epoch.
    file_identity TEXT NOT NULL,
    last_seq INTEGER NOT NULL DEFAULT 0,
    -- Retention has examined the events up to this one.
    pruned_seq INTEGER NOT NULL DEFAULT 0,
    -- Time at which a sweep first found no room for the log, in Unix milliseconds.
    orphaned_at INTEGER
  ) STRICT;

  -- The JSON is what clients of /ws get.
  CREATE TABLE events (
    log INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    name TEXT NOT NULL,
    ts INTEGER NOT NULL,
    json TEXT NOT NULL,
    UNIQUE (log, seq)
  ) STRICT;
  CREATE INDEX events_by_name ON events (log, name, seq);

  -- The newest event that retention has removed, by name; * for all names without a definition of their own.
  CREATE TABLE removed (
    log INTEGER NOT NULL,
    name TEXT NOT NULL,
    seq INTEGER NOT NULL,
    PRIMARY KEY (log, name)
  ) STRICT, WITHOUT ROWID;
  `,
];
