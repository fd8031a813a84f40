/** The folders of sessions in a bucket. */
export const SESSION_FILE_TABLES = `
  CREATE TABLE session_files (
    session_id uuid PRIMARY KEY,
    tenant_id text NOT NULL,
    -- Random. It changes with the state, and after a loss.
    revision text NOT NULL DEFAULT '',
    -- Segments, mirror and path of the workspace. Null until something is stored.
    state jsonb,
    bytes bigint NOT NULL DEFAULT 0,
    -- The files include the effects of the events up to this one, and all changes before this time, in Unix milliseconds.
    seq bigint NOT NULL DEFAULT 0,
    stored_at bigint,
    -- The local copy that may have further changes.
    unstored_in text,
    -- Set from the loss of that copy until the log reports it.
    is_lost boolean NOT NULL DEFAULT false
  );
  CREATE INDEX session_files_by_tenant ON session_files (tenant_id);

  -- Objects that no state names: not yet, or no longer.
  CREATE TABLE unused_segments (
    hash text PRIMARY KEY,
    tenant_id text NOT NULL,
    -- Null while the upload may be running.
    session_id uuid,
    remove_at timestamptz NOT NULL DEFAULT now() + interval '1 day'
  );
  CREATE INDEX unused_segments_by_time ON unused_segments (remove_at);
  CREATE INDEX unused_segments_by_session ON unused_segments (tenant_id, session_id);
`;
