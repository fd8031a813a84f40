import type { Query } from "../../database/database.ts";
import { WRITER } from "../../database/tables/core.ts";
import type { StoredPack } from "./mirror-packs.ts";
import type { MirrorRefs } from "./mirror-refs.ts";

export interface StoredMirror {
  readonly id: string;
  readonly version: string;
  readonly refs: MirrorRefs;
  /** Oldest first. */
  readonly packs: readonly StoredPack[];
}

/** Time for which the bucket keeps packs that no mirror has, in ms. An upload or a backup may still need them. */
export const UNUSED_MS = 24 * 3_600_000;

/** Version of a mirror of which the bucket has lost a pack. The next gateway that stores its copy replaces it. */
export const DAMAGED = "00000000-0000-0000-0000-000000000000";

const CURRENT = "FROM mirror_packs WHERE mirror_id = mirrors.id AND replaced_at IS NULL";
const NAMED = "FROM mirrors WHERE tenant_id = $1 AND name = $2";
const READ = `SELECT id, version, CASE WHEN version IS DISTINCT FROM $3 THEN refs END AS refs,
  (SELECT coalesce(jsonb_agg(pack ORDER BY position), '[]') ${CURRENT}) AS packs ${NAMED}`;
const MAY_WRITE = "($1 IS NULL OR EXISTS (SELECT FROM writer))";
const WRITE = `WITH ${WRITER},
  created AS (
    INSERT INTO mirrors (tenant_id, name, id, version, refs) SELECT $2, $3, $4, $5, $6 WHERE $7::uuid IS NULL AND ${MAY_WRITE}
    ON CONFLICT DO NOTHING RETURNING id),
  updated AS (UPDATE mirrors SET version = $5, refs = $6 WHERE id = $4 AND version = $7 AND ${MAY_WRITE} RETURNING id),
  written AS (TABLE created UNION ALL TABLE updated),
  replaced AS (
    UPDATE mirror_packs SET replaced_at = now()
    WHERE mirror_id IN (TABLE written) AND replaced_at IS NULL AND pack NOT IN (SELECT jsonb_array_elements($8))),
  added AS (INSERT INTO mirror_packs (tenant_id, mirror_id, pack) SELECT $2, id, jsonb_array_elements($9) FROM written)
  TABLE written`;
const REMOVE = `WITH ${WRITER},
  removed AS (DELETE FROM mirrors WHERE tenant_id = $2 AND name = $3 AND id = coalesce($4, id) AND ${MAY_WRITE} RETURNING id)
  SELECT pack FROM mirror_packs WHERE mirror_id IN (TABLE removed)`;

/** The rows of a tenant's mirrors. */
export class MirrorRows {
  readonly #query: Query;
  readonly #gatewayId: string | null;
  readonly #tenantId: string;

  /** @param gatewayId null for a command, which has no fence */
  constructor(query: Query, gatewayId: string | null, tenantId: string) {
    this.#query = query;
    this.#gatewayId = gatewayId;
    this.#tenantId = tenantId;
  }

  /** @param known saves the transfer of the refs if it is current */
  async read(name: string, known?: Pick<StoredMirror, "version" | "refs">): Promise<StoredMirror | null> {
    const [row] = await this.#query<StoredMirror>(READ, [this.#tenantId, name, known?.version ?? null]);
    if (row === undefined) return null;
    return row.version === known?.version ? { ...row, refs: known.refs } : row;
  }

  /** Returns null for a mirror that is missing or damaged. */
  async idOf(name: string): Promise<string | null> {
    return (await this.#query<{ id: string }>(`SELECT id ${NAMED} AND version <> $3`, [this.#tenantId, name, DAMAGED]))[0]?.id ?? null;
  }

  async markDamaged({ id, version }: StoredMirror): Promise<void> {
    await this.#query("UPDATE mirrors SET version = $3 WHERE id = $1 AND version = $2", [id, version, DAMAGED]);
  }

  async defaultBranch(name: string): Promise<string | null> {
    const [row] = await this.#query<{ head: string }>(`SELECT refs ->> 'HEAD' AS head ${NAMED}`, [this.#tenantId, name]);
    return /^ref: refs\/heads\/([^\n]+)/.exec(Buffer.from(row?.head ?? "", "latin1").toString())?.[1] ?? null;
  }

  async sizes(): Promise<Map<string, number>> {
    const sql = `SELECT name, (SELECT coalesce(sum((pack -> 'bytes')::bigint), 0)::bigint ${CURRENT}) AS bytes FROM mirrors WHERE tenant_id = $1`;
    return new Map((await this.#query<{ name: string; bytes: number }>(sql, [this.#tenantId])).map(({ name, bytes }) => [name, bytes]));
  }

  /** Returns the packs of all mirrors, including replaced ones. */
  async packs(): Promise<StoredPack[]> {
    const rows = await this.#query<{ pack: StoredPack }>("SELECT pack FROM mirror_packs WHERE tenant_id = $1", [this.#tenantId]);
    return rows.map(({ pack }) => pack);
  }

  /** Replaces a state. Returns false if it is no longer current, which can be the effect of this call if a response was lost. */
  async write(name: string, old: StoredMirror | null, { id, version, refs, packs }: StoredMirror): Promise<boolean> {
    const lists = [packs, packs.filter((pack) => !old?.packs.includes(pack))].map((list) => JSON.stringify(list));
    const params = [this.#gatewayId, this.#tenantId, name, id, version, JSON.stringify(refs), old?.version ?? null, ...lists];
    return (await this.#query(WRITE, params)).length > 0;
  }

  /** Removes a mirror, and returns its packs. @param id null for whichever has the name */
  async remove(name: string, id: string | null = null): Promise<StoredPack[]> {
    return (await this.#query<{ pack: StoredPack }>(REMOVE, [this.#gatewayId, this.#tenantId, name, id])).map(({ pack }) => pack);
  }

  async removeReplaced(): Promise<void> {
    const sql = "DELETE FROM mirror_packs WHERE tenant_id = $1 AND replaced_at < now() - $2 * interval '1 ms'";
    await this.#query(sql, [this.#tenantId, UNUSED_MS]);
  }
}
