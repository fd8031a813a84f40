import { setTimeout as sleep } from "node:timers/promises";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Query } from "./database.ts";

interface OlderGateway {
  readonly id: string;
  readonly label: string;
  readonly count: number;
  /** Time until it has been silent for its takeover time, in ms. */
  readonly dueMs: number;
  readonly isConnected: boolean;
}

/** Time in which a running gateway sends several heartbeats, also after a restart of PostgreSQL, in ms. */
const WATCH_MS = 2000;
const POLL_MS = 100;

const GATEWAYS = `
  SELECT id, coalesce(name, address) || ', ID ' || id AS label, count,
    (takeover_ms - greatest(extract(epoch FROM clock_timestamp() - at) * 1000, 0))::float8 AS "dueMs",
    EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'diminuendo ' || id) AS "isConnected"
  FROM beats JOIN gateways ON id = gateway ORDER BY started_at`;
const DECLARE_ALL_GONE = `
  WITH silent AS (DELETE FROM beats RETURNING gateway, at)
  UPDATE gateways SET gone = true, gone_at = now(), last_beat_at = at FROM silent WHERE id = gateway`;

/**
 * Declares the gateways gone that were killed, and lets none join until the transaction ends. A gateway that is only cut off looks the
 * same. It has held its agents after its takeover time, and exits when it reconnects.
 *
 * @throws StorageError if a gateway sends heartbeats, or is frozen and so still has its connections
 */
export async function excludeOlderGateways(query: Query, logger: Pick<Logger, "info">): Promise<void> {
  const first = await query<OlderGateway>(GATEWAYS);
  const begun = performance.now();
  const check = async () => {
    await query("SELECT pg_stat_clear_snapshot()");
    const isLate = performance.now() - begun >= WATCH_MS;
    const isSilent = ({ id, count }: OlderGateway) => first.some((earlier) => earlier.id === id && earlier.count === count);
    const found = await query<OlderGateway>(GATEWAYS);
    if (found.some((gateway) => !isSilent(gateway) || (isLate && gateway.isConnected))) {
      throw stillRunning(found.filter((gateway) => !isSilent(gateway) || gateway.isConnected));
    }
    return found.length;
  };
  const waitMs = Math.ceil(Math.max(WATCH_MS, ...first.map(({ dueMs }) => dueMs)));
  if (first.length > 0) logger.info({ gateways: first.length, waitMs }, "checking that the older gateways have ended");
  // Without a lock, which would stall those that run.
  while ((await check()) > 0 && performance.now() - begun < waitMs) await sleep(POLL_MS);
  await query("LOCK gateways, beats IN EXCLUSIVE MODE");
  await check();
  await query(DECLARE_ALL_GONE);
}

function stillRunning(gateways: readonly OlderGateway[]): StorageError {
  const problem = `Gateways of an older version are still running or connected (${gateways.map(({ label }) => label).join("; ")}).`;
  const remedy = "This upgrade is not rolling: stop all of them, back up the database, and start this version again.";
  return new StorageError("failed", `${problem} ${remedy} Nothing was changed. See "Upgrade" in docs/operate/cluster.md.`);
}
