/** Tables and columns for resumable uploads and quotas, in the registry of a tenant. */
export const UPLOAD_TABLES = {
  database: "registry",
  version: 13,
  part: 1,
  sql: `
  -- From this time on the file no longer exists, for example the archive of an export.
  ALTER TABLE files ADD COLUMN expires_at INTEGER;
  -- Whether only the user who created the file sees it.
  ALTER TABLE files ADD COLUMN is_private INTEGER NOT NULL DEFAULT 0;
  -- Whether the file counts against the quota.
  ALTER TABLE files ADD COLUMN is_counted INTEGER NOT NULL DEFAULT 1;
  CREATE INDEX files_counted ON files (deleted_at, expires_at, size, is_counted) WHERE is_counted = 1;

  -- Resumable uploads. The length of the file with their bytes is their offset.
  CREATE TABLE uploads (
    number INTEGER PRIMARY KEY,
    -- Also the ID of the file that the upload becomes.
    id TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL,
    -- As declared by the client.
    mime_type TEXT,
    size INTEGER NOT NULL,
    fingerprint TEXT,
    -- The header Upload-Metadata, which the protocol returns as it was sent.
    metadata TEXT NOT NULL,
    -- prompt, keep or import
    purpose TEXT NOT NULL,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    -- A finished upload stays until it expires, for clients that have missed the last response.
    is_finished INTEGER NOT NULL DEFAULT 0
  ) STRICT;
`,
} as const;
