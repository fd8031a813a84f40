export const REPOSITORY_TABLES = `
  CREATE TABLE repositories (
    id TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    kind TEXT NOT NULL,
    location TEXT NOT NULL UNIQUE,
    credential TEXT,
    setup_command TEXT,
    -- As JSON.
    copy_files TEXT,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    version INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX repositories_newest ON repositories (created_at, id);

  ALTER TABLE sessions ADD COLUMN in_place_folder TEXT;
  -- As JSON.
  ALTER TABLE sessions ADD COLUMN source TEXT;
  ALTER TABLE sessions ADD COLUMN changes TEXT;
  ALTER TABLE sessions ADD COLUMN pull_request TEXT;
`;
