import type { ClaimCount, GatewayClaim, Takeover, TakeoverMove } from "../../../generated/gateway/types.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import type {
  ClaimQuery,
  GatewayRegister,
  OwnedQuery,
  RegisteredGateway,
  TakeoverPosition,
} from "../../features/gateways/gateway-register.ts";
import { overdueOn } from "../bucket/sessions/unstored-claims.ts";
import { LOCK } from "../claims/claims.ts";
import type { Cluster } from "../cluster.ts";
import type { Member } from "../membership/member.ts";
import { countWaiting } from "../placement/choose-worker.ts";

/** This gateway, as other gateways ask it. */
export interface OwnGateway {
  runningTurns(): Promise<number>;
  drain(acceptsLoss: boolean): void;
}

interface UnstoredColumn {
  readonly unstored: string[] | null;
}

/** Names of calls. */
export const RUNNING_TURNS = "gateways.runningTurns";
const DRAIN = "gateways.drain";

/** Time limits of another gateway, and of PostgreSQL, in ms. */
const STATUS_MS = 2000;
const DRAIN_MS = 10_000;
const DATABASE_MS = 5000;

/** Returns the SQL for a time as the protocol writes it. */
const instant = (column: string) => `to_char(${column} AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')`;
/** Returns the SQL for the name of a gateway. A gateway has none until it serves. */
const gatewayNameSql = (table: string) => `coalesce(${table}.name, replace(${table}.address, 'http://', ''))`;
const reference = (table: string) => `json_build_object('id', ${table}.id, 'name', ${gatewayNameSql(table)})`;
const KIND = "split_part(key, '/', 1)";
const SUBJECT = `${KIND} AS kind, substr(key, length(${KIND}) + 2) AS id, nullif(tenant_id, '') AS "tenantId"`;
const IS_SHOWN = `key NOT LIKE '${LOCK}/%'`;

/** A gateway counts as silent after a third of its takeover time, or 2 seconds if that is shorter: it has then missed four heartbeats. */
const GATEWAYS = `
  SELECT id, ${gatewayNameSql("gateways")} AS name, address, version,
    CASE WHEN at < now() - least(takeover_ms / 3, 2000) * interval '1 ms' THEN 'silent' WHEN draining THEN 'draining' ELSE 'serving' END AS state,
    ${instant("started_at")} AS "startedAt", ${instant("at")} AS "lastBeatAt", ${overdueOn("gateways.disk")} AS unstored
  FROM beats JOIN gateways ON id = gateway`;
const COUNTS = `SELECT owner, ${KIND} AS kind, count(*) FROM claims WHERE ${IS_SHOWN} GROUP BY 1, 2 ORDER BY 2`;

/** Parameters: key, limit, gateway, kind. */
const CLAIMS = `
  SELECT ${SUBJECT}, ${reference("gateways")} AS owner FROM claims JOIN gateways ON gateways.id = owner
  WHERE key > $1 AND ${IS_SHOWN} AND NOT gone AND ($3::uuid IS NULL OR owner = $3) AND ($4::text IS NULL OR ${KIND} = $4)
  ORDER BY key LIMIT $2`;

const ENDED_MS = "floor(extract(epoch FROM gone_at) * 1000)::bigint";
/** Parameters: the position, limit. */
const TAKEOVERS = `
  SELECT ${reference("ended")} AS gateway, CASE WHEN gone_by IS NULL THEN 'left' ELSE 'lost' END AS cause,
    ${instant("coalesce(last_beat_at, gone_at)")} AS "lastBeatAt", ${instant("gone_at")} AS "endedAt",
    (SELECT coalesce(json_agg(receiver ORDER BY name, id), '[]') FROM (
      SELECT taker.id, ${gatewayNameSql("taker")} AS name, count(*) FROM takeovers JOIN gateways AS taker ON taker.id = to_gateway
      WHERE from_gateway = ended.id GROUP BY taker.id) AS receiver) AS receivers,
    ${overdueOn("ended.disk")} AS unstored
  FROM gateways AS ended WHERE gone AND ($1::bigint IS NULL OR (${ENDED_MS}, id::text) < ($1, $2))
  ORDER BY ${ENDED_MS} DESC, id::text DESC LIMIT $3`;

/** Parameters: key, limit, gateway. */
const MOVES = `
  SELECT ${SUBJECT}, ${reference("gateways")} AS to, ${instant("at")} AS "movedAt" FROM takeovers JOIN gateways ON gateways.id = to_gateway
  WHERE from_gateway = $3 AND key > $1 COLLATE "C" ORDER BY key COLLATE "C" LIMIT $2`;

/** The gateways of a cluster, as PostgreSQL has them. */
export class ClusterRegister implements GatewayRegister {
  readonly #cluster: Cluster;
  readonly #own: OwnGateway;

  constructor(cluster: Cluster, own: OwnGateway) {
    this.#cluster = cluster;
    this.#own = own;
    cluster.serve(RUNNING_TURNS, () => own.runningTurns());
    cluster.serve<boolean>(DRAIN, (acceptsLoss) => this.#drainThis(acceptsLoss));
  }

  /** Stores the name of this gateway. */
  async name(name: string): Promise<void> {
    await this.#cluster.database.query("UPDATE gateways SET name = $2 WHERE id = $1", [this.#cluster.id, name]);
  }

  async gateways(): Promise<RegisteredGateway[]> {
    const [gateways, counts] = await Promise.all([
      this.#query<Omit<RegisteredGateway, "owns"> & UnstoredColumn>(GATEWAYS),
      this.#query<ClaimCount & { owner: string }>(COUNTS),
    ]);
    const owned = Map.groupBy(counts, ({ owner }) => owner);
    const { members } = this.#cluster.placement;
    const capacities = new Map(members.map((member) => [member.id, capacityOf(member)]));
    const late = new Set(members.flatMap(({ id, load }) => (load?.isDrainLate ? [id] : [])));
    return gateways.map(({ unstored, ...gateway }) => ({
      ...gateway,
      ...capacities.get(gateway.id),
      ...(unstored !== null && { unstoredSessions: unstored, ...(late.has(gateway.id) && { isDrainBlocked: true }) }),
      owns: (owned.get(gateway.id) ?? []).map(({ kind, count }) => ({ kind, count })),
    }));
  }

  async runningTurns(gateway: RegisteredGateway): Promise<number | null> {
    if (gateway.id === this.#cluster.id) return this.#own.runningTurns();
    return this.#call<number>(gateway, RUNNING_TURNS, STATUS_MS).catch((error: unknown) => {
      if (error instanceof Unreachable) return null;
      throw error;
    });
  }

  drain(gateway: RegisteredGateway, acceptsLoss: boolean): Promise<void> {
    return gateway.id === this.#cluster.id ? this.#drainThis(acceptsLoss) : this.#call(gateway, DRAIN, DRAIN_MS, acceptsLoss);
  }

  claims({ after, limit, gatewayId, kind }: OwnedQuery): Promise<GatewayClaim[]> {
    return this.#query(CLAIMS, [storable(after), limit, gatewayId, kind]);
  }

  async takeovers(before: TakeoverPosition | null, limit: number): Promise<Takeover[]> {
    const rows = await this.#query<Takeover & UnstoredColumn>(TAKEOVERS, [before?.[0], storable(before?.[1] ?? ""), limit]);
    return rows.map(({ unstored, ...takeover }) => ({ ...takeover, ...(unstored !== null && { unstoredSessions: unstored }) }));
  }

  async moves(gatewayId: string, { after, limit }: ClaimQuery): Promise<TakeoverMove[] | null> {
    const isKnown = (await this.#query("SELECT FROM gateways WHERE id = $1", [gatewayId])).length > 0;
    return isKnown ? this.#query(MOVES, [storable(after), limit, gatewayId]) : null;
  }

  /** Resolves when the list shows the drain. */
  #drainThis(acceptsLoss: boolean): Promise<void> {
    this.#own.drain(acceptsLoss);
    return this.#cluster.announceDrain();
  }

  #call<Result>({ id, address }: RegisteredGateway, name: string, withinMs: number, request: unknown = null): Promise<Result> {
    return this.#cluster.callWithin({ id, address: address ?? "" }, name, request, withinMs);
  }

  #query<Row>(sql: string, params: readonly unknown[] = []): Promise<Row[]> {
    return this.#cluster.database.persist((query) => query<Row>(sql, params), DATABASE_MS);
  }
}

function capacityOf(member: Member): Pick<RegisteredGateway, "role" | "labels" | "load"> {
  const { role, labels, slots, load } = member;
  if (load === null) return { role, labels: [...labels] };
  const waitingTurns = [...countWaiting([member])]
    .filter(([, count]) => count > 0)
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([needed, count]) => ({ labels: needed.split(",").filter(Boolean), count }));
  return { role, labels: [...labels], load: { slots, usedSlots: Math.min(load.busy, slots), waitingTurns } };
}

/** Removes the character that PostgreSQL rejects in a text. Only a forged cursor contains it. */
function storable(text: string): string {
  return text.replaceAll("\0", "");
}
