import { inByteOrder, tenantView } from "./scopes.ts";

/** Tables of rooms. New events are sections of `log`. Retention removes these, and moves the events that it keeps to `room_events`. */
export const ROOM_TABLES = `
  -- One row for each room or inbox that was used.
  CREATE TABLE room_logs (
    id uuid PRIMARY KEY,
    tenant_id text NOT NULL,
    -- A JSON string, because the ID of an inbox may have characters that text cannot hold.
    room_id json NOT NULL,
    epoch text NOT NULL DEFAULT gen_random_uuid(),
    -- The events up to this one are in room_events, unless they were removed. Later ones are in log.
    saved_seq bigint NOT NULL DEFAULT 0,
    -- The others as in rooms.db.
    pruned_seq bigint NOT NULL DEFAULT 0,
    removed json NOT NULL DEFAULT '{}',
    orphaned_at bigint
  );
  CREATE INDEX room_logs_by_tenant ON room_logs (tenant_id);

  CREATE TABLE room_events (
    log_id uuid NOT NULL REFERENCES room_logs ON DELETE CASCADE,
    seq bigint NOT NULL,
    json text COMPRESSION lz4 NOT NULL,
    PRIMARY KEY (log_id, seq)
  );
`;

/** Column for what visitors have used of an agent's budget. */
export const VISITOR_USE_COLUMN = inByteOrder(`
  ALTER TABLE registry_room_agents ADD visitor_use text;
  ${tenantView("room_agents")}`);
