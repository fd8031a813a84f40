/** Format version. Increase it when older versions cannot read the new format. Stored in `user_version` and in `meta`. */
export const FORMAT = 1;

/** SQLite application ID of a state file: "CoSt". */
export const APPLICATION_ID = 0x436f5374;

/** Must be set before the first table is created. Uses fewer and fuller pages than 4096; a record of 1 MiB is large either way. */
export const PAGE_SIZE = 8192;

export const SCHEMA = `
  -- Every change that is the last one of its key, or in the change log, or both. Those with a revision above compacted_to are
  -- the change log. The checksum covers all else in the row.
  CREATE TABLE records (
    revision INTEGER NOT NULL,
    position INTEGER NOT NULL,
    -- set, delete or expire
    op TEXT NOT NULL,
    namespace TEXT NOT NULL,
    key TEXT NOT NULL,
    -- JSON; NULL when the entry went away
    value TEXT,
    version INTEGER NOT NULL,
    updated_by TEXT NOT NULL,
    -- ms since 1970
    updated_at INTEGER NOT NULL,
    expires_at INTEGER,
    checksum INTEGER NOT NULL,
    PRIMARY KEY (revision, position)
  ) STRICT, WITHOUT ROWID;

  -- format; index, term and membership (JSON) of the log's last entry that is in here; revision, clock (ms) and compacted_to of the
  -- store; count of records, and the sum of their checksums. Each with its own CRC-32.
  CREATE TABLE meta (
    key TEXT PRIMARY KEY,
    value TEXT NOT NULL,
    checksum INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;

  -- For people: what is there, as of the store's clock.
  CREATE VIEW entries AS
    SELECT namespace, key, value, version, revision, updated_by, updated_at, expires_at
    FROM (SELECT *, row_number() OVER (PARTITION BY namespace, key ORDER BY version DESC) AS age FROM records)
    WHERE age = 1 AND op = 'set'
      AND (expires_at IS NULL OR expires_at > (SELECT CAST(value AS INTEGER) FROM meta WHERE key = 'clock'))
    ORDER BY namespace, key;

  PRAGMA application_id = ${APPLICATION_ID};
  PRAGMA user_version = ${FORMAT};
`;

/** Settings of the connection that writes the state. */
export const WRITER_PRAGMAS: readonly string[] = [
  `page_size = ${PAGE_SIZE}`,
  // A crash during a checkpoint keeps the previous one. Copies can be read from it while the next one is being collected.
  "journal_mode = WAL",
  // A reported checkpoint must survive a power cut, because the log before it is deleted. The default here is NORMAL.
  "synchronous = FULL",
  // On macOS, data is not synced to the disk without this. No effect elsewhere.
  "fullfsync = ON",
  // Checkpoints are run explicitly after each commit.
  "wal_autocheckpoint = 0",
  // Changes beyond 1 MiB go to the write-ahead log instead of memory.
  "cache_size = -1024",
  // Report invalid pages as errors instead of returning wrong data.
  "cell_size_check = ON",
];

/** Settings for writing a copy, which is synced once at its end and has no value before. */
export const COPY_PRAGMAS: readonly string[] = [
  `page_size = ${PAGE_SIZE}`,
  "journal_mode = OFF",
  "synchronous = OFF",
  "cache_size = -4096",
];
