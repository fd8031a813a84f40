/**
 * Stores the events of a session without the fields that they all repeat, which are three quarters of a piece of streamed text. The view
 * `events` restores the JSON byte for byte, and has the columns of the former table. Existing rows stay as they are.
 */
export const COMPACT_EVENTS = `
  ALTER TABLE events RENAME TO stored_events;
  ALTER TABLE stored_events ADD COLUMN ts INTEGER;
  -- The ID of the turn, or the distance to an earlier row that has it. Null if "turnId" does not follow "ts".
  ALTER TABLE stored_events ADD COLUMN turn ANY;
  -- The JSON after these fields. Null if the column "json" has the whole event.
  ALTER TABLE stored_events ADD COLUMN rest TEXT;

  CREATE VIEW events AS SELECT seq, type, iif(ts IS NULL, json, concat(
    '{"type":"', type, '","sessionId":"', (SELECT id FROM session), '","seq":', seq, ',"ts":', ts,
    ',"turnId":"' || iif(typeof(turn) = 'integer',
      (SELECT turn FROM stored_events AS first WHERE first.seq = stored_events.seq - stored_events.turn), turn) || '"',
    rest)) AS json
  FROM stored_events;`;
