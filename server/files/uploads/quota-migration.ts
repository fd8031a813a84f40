/** Adds the item `new` to the totals, or takes the item `old` out of them. The cluster's migration has the same text, so never change it. */
export function countQuotaItem(row: "new" | "old"): string {
  const sign = row === "new" ? "+" : "-";
  return `UPDATE file_totals SET
    session_bytes = session_bytes ${sign} CASE WHEN ${row}.kind = 'session' THEN ${row}.bytes ELSE 0 END,
    room_bytes = room_bytes ${sign} CASE WHEN ${row}.kind = 'room' THEN ${row}.bytes ELSE 0 END`;
}

/** Sizes of imported sessions and of the history of rooms, in the registry of a tenant. */
export const QUOTA_TABLES = {
  database: "registry",
  version: 24,
  sql: `
  -- Rows are inserted and deleted, never updated.
  CREATE TABLE quota_items (
    -- 'session' or 'room'.
    kind TEXT NOT NULL,
    -- ID of the session, or of the room's log.
    id TEXT NOT NULL,
    bytes INTEGER NOT NULL,
    PRIMARY KEY (kind, id)
  ) STRICT, WITHOUT ROWID;
  ALTER TABLE file_totals ADD COLUMN session_bytes INTEGER NOT NULL DEFAULT 0;
  ALTER TABLE file_totals ADD COLUMN room_bytes INTEGER NOT NULL DEFAULT 0;

  CREATE TRIGGER quota_item_added AFTER INSERT ON quota_items BEGIN ${countQuotaItem("new")}; END;
  CREATE TRIGGER quota_item_removed AFTER DELETE ON quota_items BEGIN ${countQuotaItem("old")}; END;
  CREATE TRIGGER counted_session_deleted AFTER DELETE ON sessions BEGIN
    DELETE FROM quota_items WHERE kind = 'session' AND id = old.id;
  END;`,
} as const;
