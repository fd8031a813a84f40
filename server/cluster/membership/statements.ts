import type { Prepared } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";

/** Parameters: ID, address, version, takeover time. */
export const JOIN = `
  WITH joined AS (
    INSERT INTO gateways (id, address, version, takeover_ms, lineage) VALUES ($1, $2, $3, $4, $1) ON CONFLICT DO NOTHING RETURNING id
  )
  INSERT INTO beats (gateway) SELECT id FROM joined`;

/** Stores a heartbeat. Returns all gateways that are not gone; none if this one is. Parameters: ID, position in the table `changes`. */
export const HEARTBEAT: Prepared = {
  name: "beat",
  text: `
    WITH beat AS (UPDATE beats SET count = count + 1, at = now(), position = greatest(position, $2) WHERE gateway = $1 RETURNING 1)
    SELECT id, address, draining, count, takeover_ms AS "takeoverMs" FROM beat, beats JOIN gateways ON id = gateway`,
};

/**
 * Declares a gateway gone. Waits for its appends; none follows. Parameters: its ID, its last heartbeat or null for any, ID of the accuser
 * or null.
 */
export const DECLARE_GONE = `
  WITH silent AS (DELETE FROM beats WHERE gateway = $1 AND count = coalesce($2, count) RETURNING gateway, at)
  UPDATE gateways SET gone = true, gone_at = now(), gone_by = $3, last_beat_at = at FROM silent WHERE id = gateway RETURNING id`;

/**
 * Declares a gateway gone, and gives some of its claims to its successor in the same moment, with the serial 0. Does nothing if it is gone
 * already. Parameters: ID of the successor, ID of the former gateway, keys.
 */
export const SUCCEED = `
  WITH ${WRITER}, silent AS (DELETE FROM beats WHERE gateway = $2 RETURNING gateway, at),
  former AS (
    UPDATE gateways SET gone = true, gone_at = now(), gone_by = $1, last_beat_at = at FROM silent WHERE id = gateway RETURNING id, lineage
  ),
  inherited AS (
    UPDATE claims SET owner = $1, serial = 0, since = now() FROM former, writer WHERE owner = former.id AND key = ANY ($3)
    RETURNING key, tenant_id
  ),
  recorded AS (INSERT INTO takeovers (key, tenant_id, from_gateway, to_gateway) SELECT key, tenant_id, $2, $1 FROM inherited)
  UPDATE gateways SET lineage = former.lineage FROM former WHERE gateways.id = $1 AND EXISTS (SELECT FROM inherited)`;

/** Returns the lineage of a gateway if all of its gateways are gone. No further one can join it then. Parameter: ID. */
export const ENDED_LINEAGE = `
  SELECT lineage FROM gateways AS one WHERE id = $1 AND NOT EXISTS (SELECT FROM gateways WHERE lineage = one.lineage AND NOT gone)`;

/** Ends the statements of a gateway that hangs in the middle of one, and so blocks its fence. Parameter: name of its connections. */
export const DISCONNECT = `
  SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE application_name = $1 AND usename = current_user AND wait_event IN ('ClientRead', 'ClientWrite') AND xact_start IS NOT NULL`;

/** Removes what operators no longer need to see. */
export const FORGET_OLD = `
  WITH forgotten AS (DELETE FROM takeovers WHERE at < now() - interval '7 days')
  DELETE FROM gateways WHERE gone_at < now() - interval '7 days' AND NOT EXISTS (SELECT FROM claims WHERE owner = id)`;
