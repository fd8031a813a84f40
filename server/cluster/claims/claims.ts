import { type Claim, OwnedElsewhereError, type Peer } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { type Database, leftCluster, type Prepared } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";
import type { Fence } from "../fence.ts";

/** Kind of the claims by which functions of a queue exclude each other. Operators do not see them. */
export const LOCK = "lock";

/** Writes nothing if another gateway is the owner. Parameters: gateway, key, tenant, serial. */
export const CLAIM: Prepared = {
  name: "claim",
  text: `
    WITH ${WRITER},
    known AS (SELECT id, address, gone FROM claims JOIN gateways ON id = owner WHERE key = $2 AND owner <> $1),
    taken AS (
      INSERT INTO claims (key, tenant_id, owner, serial) SELECT $2, $3, $1, $4 FROM writer WHERE NOT EXISTS (SELECT FROM known WHERE NOT gone)
      ON CONFLICT (key) DO UPDATE SET owner = $1, serial = $4, since = now()
      WHERE (claims.owner = $1 AND claims.serial <= $4) OR claims.owner IN (SELECT id FROM known WHERE gone) RETURNING 1
    ),
    recorded AS (
      INSERT INTO takeovers (key, tenant_id, from_gateway, to_gateway) SELECT $2, $3, id, $1 FROM known, taken WHERE $2 NOT LIKE '${LOCK}/%'
    )
    SELECT EXISTS (SELECT FROM taken) AS "isTaken", EXISTS (SELECT FROM gateways WHERE id = $1 AND NOT gone) AS "isMember",
      (SELECT id FROM known WHERE NOT gone) AS id, (SELECT address FROM known WHERE NOT gone) AS address`,
};

export const RELEASE: Prepared = {
  name: "release",
  text: `WITH ${WRITER} DELETE FROM claims USING writer WHERE key = $2 AND owner = $1 AND serial = $3`,
};

export interface ClaimRow {
  isTaken: boolean;
  isMember: boolean;
  id: string | null;
  address: string;
}

/** The things that this gateway owns. */
export class Claims {
  /** Returns the gateway that is to claim in place of this one; undefined if there is none. */
  readonly #successor: (key: string) => Peer | undefined;
  readonly #id: string;
  readonly #database: Database;
  readonly #fence: Fence;
  /** By key. */
  readonly #owned = new Map<string, { readonly serial: number; readonly tenantId: string }>();
  readonly #queue = new SerialQueue();
  #serial = 0;

  /** @param inherited see `SUCCEED` */
  constructor(
    id: string,
    database: Database,
    fence: Fence,
    successor: (key: string) => Peer | undefined,
    inherited: readonly Claim[] = [],
  ) {
    for (const { key, tenantId } of inherited) this.#owned.set(key, { serial: 0, tenantId });
    this.#id = id;
    this.#database = database;
    this.#fence = fence;
    this.#successor = successor;
  }

  /** Keys of the claims of this gateway. */
  get keys(): string[] {
    return [...this.#owned.keys()];
  }

  get count(): number {
    return this.#owned.size;
  }

  has(key: string): boolean {
    return this.#owned.has(key);
  }

  /** Returns the tenant of a claim of this gateway; undefined for any other key. */
  tenantOf(key: string): string | undefined {
    return this.#owned.get(key)?.tenantId;
  }

  /** Returns the keys that no gateway has claimed. */
  async unclaimed(keys: readonly string[]): Promise<string[]> {
    const sql = "SELECT unnest($1::text[]) AS key EXCEPT SELECT key FROM claims WHERE key = ANY ($1)";
    return (await this.#database.query<{ key: string }>(sql, [keys])).map(({ key }) => key);
  }

  /** Returns the keys that no running gateway has had for 10 seconds, the time within which it continues what it has taken over. */
  async unsteady(keys: readonly string[]): Promise<string[]> {
    const sql = `SELECT unnest($1::text[]) AS key EXCEPT
      SELECT key FROM claims JOIN gateways ON id = owner WHERE key = ANY ($1) AND NOT gone AND since < now() - interval '10 seconds'`;
    return (await this.#database.query<{ key: string }>(sql, [keys])).map(({ key }) => key);
  }

  /** See `Gateways.claim`. @param despiteDrain whether to claim it even while there is a successor */
  claim({ key, tenantId }: Claim, despiteDrain = key.startsWith(`${LOCK}/`)): Promise<void> {
    return this.#queue.run(key, async () => {
      const successor = despiteDrain || this.#owned.has(key) ? undefined : this.#successor(key);
      if (successor !== undefined) throw new OwnedElsewhereError(key, successor);
      while (!this.#owned.has(key)) {
        const serial = ++this.#serial;
        const [row] = await this.#database.query<ClaimRow>(CLAIM, [this.#id, key, tenantId, serial]);
        const { isTaken, isMember, id, address } = row as ClaimRow;
        if (!isMember) {
          this.#fence.close();
          throw leftCluster();
        }
        if (id !== null) throw new OwnedElsewhereError(key, { id, address });
        // Otherwise another gateway has claimed it at the same moment, and the next attempt finds it.
        if (isTaken) this.#owned.set(key, { serial, tenantId });
      }
    });
  }

  release(key: string): Promise<void> {
    return this.#queue.run(key, async () => {
      const serial = this.#owned.get(key)?.serial;
      if (serial === undefined) return;
      this.#owned.delete(key);
      await this.#database.query(RELEASE, [this.#id, key, serial]);
    });
  }
}
