import type { Peer } from "../../core/util/gateways.ts";
import type { SessionKey } from "../../sessions/directory/owner-calls.ts";
import { OVERDUE_SESSIONS } from "../bucket/sessions/unstored-claims.ts";
import type { Database, Prepared } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";

const claimOf = (sessionId: string) => `claims.key = 'session/' || ${sessionId}`;

/** Parameters: tenant, session. */
const LOCATE: Prepared = {
  name: "locate",
  text: `
    SELECT (SELECT disk FROM placements WHERE tenant_id = $1 AND session_id = $2) AS disk,
      (SELECT json_build_object('id', id, 'address', address) FROM claims JOIN gateways ON id = owner
        WHERE ${claimOf("$2")} AND NOT gone) AS owner`,
};

/** Parameters: gateway, tenant, session, disk, time, whether it moves. */
const PLACE = `
  WITH ${WRITER}
  INSERT INTO placements AS old (tenant_id, session_id, disk, since, is_moving)
  SELECT $2, $3::text, $4, $5, $6 FROM writer, claims WHERE ${claimOf("$3::text")} AND owner = $1
  ON CONFLICT (tenant_id, session_id) DO UPDATE
  SET disk = coalesce($4, old.disk), since = CASE WHEN $4 IS NULL OR old.disk = $4 THEN old.since ELSE $5 END, is_moving = old.is_moving OR $6
  RETURNING since`;

const ARRIVED = `
  UPDATE placements SET is_moving = false FROM claims
  WHERE placements.tenant_id = $2 AND session_id = $3 AND is_moving AND ${claimOf("session_id")} AND owner = $1`;

const STRANDED = `
  SELECT tenant_id AS "tenantId", session_id AS "sessionId" FROM (
    SELECT tenant_id, session_id, since FROM placements WHERE is_moving
    UNION ALL SELECT tenant_id, session_id::text, 0 FROM ${OVERDUE_SESSIONS}) AS wanted
  WHERE NOT EXISTS (SELECT FROM claims WHERE ${claimOf("session_id")}) ORDER BY since`;

/** The gateway that owns a session and is not gone, and the disk of its worker. */
interface Location {
  readonly owner: Peer | null;
  readonly disk: string | null;
}

/** The table `placements`. Only the owner of a session changes its row. */
export class PlacementTable {
  readonly #id: string;
  readonly #database: Database;

  /** @param id of this gateway */
  constructor(id: string, database: Database) {
    this.#id = id;
    this.#database = database;
  }

  async locate({ tenantId, sessionId }: SessionKey): Promise<Location> {
    return (await this.#database.query<Location>(LOCATE, [tenantId, sessionId]))[0] as Location;
  }

  /** Records the worker of a session. Returns the time since which it has that one. @param disk null keeps the former one */
  async place({ tenantId, sessionId }: SessionKey, disk: string | null, isMoving: boolean): Promise<number> {
    const [row] = await this.#database.query<{ since: number }>(PLACE, [this.#id, tenantId, sessionId, disk, Date.now(), isMoving]);
    return Number(row?.since ?? 0);
  }

  /** Ends the move of a session that this gateway has loaded. */
  async arrived({ tenantId, sessionId }: SessionKey): Promise<void> {
    await this.#database.query(ARRIVED, [this.#id, tenantId, sessionId]);
  }

  /** Lists the sessions that need an owner and have none: those that were handed over, and those whose files have to be stored. */
  stranded(): Promise<SessionKey[]> {
    return this.#database.query<SessionKey>(STRANDED);
  }
}
