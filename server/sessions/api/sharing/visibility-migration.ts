/** Tables and columns of private sessions. */
export const VISIBILITY_TABLES = {
  database: "registry",
  version: 22,
  part: 1,
  sql: `
  ALTER TABLE sessions ADD COLUMN visibility TEXT NOT NULL DEFAULT 'tenant';
  -- IDs of the invited users, as a JSON array.
  ALTER TABLE sessions ADD COLUMN members TEXT NOT NULL DEFAULT '[]';
  CREATE INDEX sessions_private ON sessions (id) WHERE visibility = 'private';

  -- The journal and the uploaded files of a private session outlast it, and stay hidden.
  CREATE TABLE deleted_private_sessions (id TEXT PRIMARY KEY, created_by TEXT NOT NULL) STRICT, WITHOUT ROWID;
  CREATE TRIGGER private_session_deleted AFTER DELETE ON sessions WHEN old.visibility = 'private' BEGIN
    INSERT OR REPLACE INTO deleted_private_sessions VALUES (old.id, old.created_by);
  END;

  -- Sessions that an uploaded file was attached in. An empty ID stands for the whole tenant.
  CREATE TABLE file_uses (
    file_id TEXT NOT NULL,
    session_id TEXT NOT NULL,
    PRIMARY KEY (file_id, session_id)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX file_uses_by_session ON file_uses (session_id);
  CREATE TRIGGER used_file_deleted AFTER DELETE ON files BEGIN
    DELETE FROM file_uses WHERE file_id = old.id;
  END;

  -- Whether only the bot and one person can read the thread.
  ALTER TABLE conversations ADD COLUMN is_direct INTEGER NOT NULL DEFAULT 0;
`,
} as const;

/** Lets attempts follow the access of their sessions. `AttemptAccess` fills the columns for the attempts of earlier versions. */
export const ATTEMPT_ACCESS_COLUMNS = {
  database: "registry",
  version: 27,
  sql: `
  -- Not a reference, because attempts outlast their session.
  ALTER TABLE sessions ADD COLUMN attempt_of TEXT;
  ALTER TABLE sessions ADD COLUMN has_own_access INTEGER NOT NULL DEFAULT 0;
  ALTER TABLE sessions ADD COLUMN excludes_creator INTEGER NOT NULL DEFAULT 0;

  DROP TRIGGER private_session_deleted;
  CREATE TRIGGER private_session_deleted AFTER DELETE ON sessions WHEN old.visibility = 'private' BEGIN
    INSERT OR REPLACE INTO deleted_private_sessions VALUES (old.id, CASE old.excludes_creator WHEN 1 THEN '' ELSE old.created_by END);
  END;
`,
} as const;
