/** Adds the file `new` to the total, or takes the file `old` out of it. */
function countFile(row: "new" | "old"): string {
  const sign = row === "new" ? "+" : "-";
  return `UPDATE file_totals SET files = files ${sign} 1, bytes = bytes ${sign} ${row}.size
    WHERE ${row}.is_counted = 1 AND ${row}.deleted_at IS NULL AND ${row}.expires_at IS NULL;`;
}

/** Indexes and running totals in the registry of a tenant, by which requests read no more rows as the tenant grows. */
export const LOOKUP_TABLES = {
  database: "registry",
  version: 15,
  sql: `
  CREATE INDEX sessions_unarchived ON sessions (updated_at, id) WHERE archived = 0;
  CREATE INDEX sessions_by_project ON sessions (project_id, updated_at, id) WHERE project_id IS NOT NULL;
  CREATE INDEX credit_ledger_by_session ON credit_ledger (session_id);
  CREATE INDEX credit_ledger_by_user ON credit_ledger (user_id);
  CREATE INDEX credit_ledger_grants ON credit_ledger (id) WHERE kind = 'grant';
  CREATE INDEX automation_runs_by_turn ON automation_runs (turn_id) WHERE turn_id IS NOT NULL;
  CREATE INDEX automation_steps_by_turn ON automation_steps (turn_id) WHERE turn_id IS NOT NULL;

  -- The turns whose reservations and releases in the ledger do not add up to zero.
  CREATE TABLE credit_holds (
    session_id TEXT NOT NULL,
    turn_id TEXT NOT NULL,
    user_id TEXT,
    turn_time INTEGER,
    -- In millionths of a credit.
    amount INTEGER NOT NULL,
    PRIMARY KEY (session_id, turn_id)
  ) STRICT, WITHOUT ROWID;
  INSERT INTO credit_holds SELECT session_id, turn_id, user_id, turn_time, -sum(amount) FROM credit_ledger
  WHERE kind IN ('reservation', 'release') GROUP BY session_id, turn_id HAVING sum(amount) <> 0;

  CREATE TRIGGER credit_ledger_holds AFTER INSERT ON credit_ledger WHEN new.kind IN ('reservation', 'release') BEGIN
    INSERT INTO credit_holds VALUES (new.session_id, new.turn_id, new.user_id, new.turn_time, -new.amount)
    ON CONFLICT DO UPDATE SET amount = amount + excluded.amount;
    DELETE FROM credit_holds WHERE session_id = new.session_id AND turn_id = new.turn_id AND amount = 0;
  END;

  -- One row: the files that count against the quota at any time, because they are not deleted and do not expire.
  CREATE TABLE file_totals (
    files INTEGER NOT NULL,
    bytes INTEGER NOT NULL
  ) STRICT;
  INSERT INTO file_totals SELECT count(*), coalesce(sum(size), 0) FROM files WHERE is_counted = 1 AND deleted_at IS NULL AND expires_at IS NULL;
  -- The other files that count, until their time is over.
  CREATE INDEX files_temporary ON files (deleted_at, expires_at, size)
  WHERE is_counted = 1 AND coalesce(deleted_at, expires_at) IS NOT NULL;

  CREATE TRIGGER files_added AFTER INSERT ON files BEGIN
    ${countFile("new")}
  END;
  CREATE TRIGGER files_changed AFTER UPDATE OF size, is_counted, deleted_at, expires_at ON files BEGIN
    ${countFile("old")}
    ${countFile("new")}
  END;
  CREATE TRIGGER files_removed AFTER DELETE ON files BEGIN
    ${countFile("old")}
  END;`,
} as const;
