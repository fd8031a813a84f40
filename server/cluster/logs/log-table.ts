import type { Section, SectionKind } from "../../../packages/event-log/wal-format.ts";
import type { Prepared, Query } from "../database/database.ts";
import { WRITER } from "../database/tables/core.ts";
import type { CommitArguments, Write } from "../registries/committer.ts";

/** A section with its place in its log. */
export interface NumberedSection extends Section {
  readonly number: number;
}

/** Sections whose payloads are parts of one buffer. */
export interface SectionRows {
  readonly bytes: Buffer;
  readonly sections: readonly NumberedSection[];
}

/** Maximum number of sections and of bytes that are read at a time. The first section is read in any case. */
const PAGE_SECTIONS = 2000;
const PAGE_BYTES = 4 * 1024 * 1024;

const INSERT = `
  INSERT INTO log (log_id, number, first_seq, kind, tenant_id, payload)
  SELECT log_id, number, first_seq, kind, tenant_id, substr($2::bytea, at, length)
  FROM writer, unnest($3::uuid[], $4::bigint[], $5::bigint[], $6::smallint[], $7::text[], $8::integer[], $9::integer[])
    AS section (log_id, number, first_seq, kind, tenant_id, at, length)`;

/** Changes the registries last, because other gateways wait for their tenants from then on. */
function tick(name: string, onConflict: string, removal: string): Prepared {
  const text = `
    WITH ${WRITER}, added AS (${INSERT} ${onConflict} RETURNING 1), removed AS (${removal})
    SELECT commit_changes($1, 'events', $11, $12, $13) AS result FROM writer
    WHERE (SELECT count(*) FROM added) + (SELECT count(*) FROM removed) >= 0`;
  return { name, text };
}

const REMOVE = "DELETE FROM log USING writer WHERE log_id = ANY ($10::uuid[]) RETURNING 1";
const TICK = tick("tick", "", "SELECT unnest($10::uuid[])");
const TICK_WITH_REMOVAL = tick("tick with removal", "", REMOVE);
const REPEATED_TICK = tick("repeated tick", "ON CONFLICT DO NOTHING", REMOVE);

const READ: Prepared = {
  name: "read log",
  text: `
    SELECT number, first_seq, kind, tenant_id, CASE WHEN before < ${PAGE_BYTES} THEN payload END AS payload FROM (
      SELECT *, sum(octet_length(payload)) OVER (ORDER BY number) - octet_length(payload) AS before
      FROM (SELECT * FROM log WHERE log_id = $1 AND number > $2 ORDER BY number LIMIT ${PAGE_SECTIONS}) AS page
    ) AS sized ORDER BY number`,
};

/** The content of a commit. */
export interface LogCommit extends SectionRows {
  readonly gateway: string;
  /** Logs to remove. */
  readonly removed: readonly string[];
}

/** Stores a commit with one statement. See `Write`. */
export function writeTick(query: Query, tick: LogCommit, commit: CommitArguments, isRepeated: boolean): ReturnType<Write> {
  const { gateway, removed } = tick;
  const first = removed.length > 0 ? TICK_WITH_REMOVAL : TICK;
  return query(isRepeated ? REPEATED_TICK : first, [gateway, ...columnsOf(tick), removed, ...commit]);
}

/** Stores sections without a fence, while no gateway runs. */
export async function insertSections(query: Query, sections: readonly NumberedSection[]): Promise<void> {
  await query(`WITH writer AS (SELECT $1::uuid) ${INSERT}`, [null, ...columnsOf(joinPayloads(sections))]);
}

function columnsOf({ bytes, sections }: SectionRows): unknown[] {
  return [
    bytes,
    sections.map(({ logId }) => logId),
    sections.map(({ number }) => number),
    sections.map(({ firstSeq }) => firstSeq),
    sections.map(({ kind }) => kind),
    sections.map(({ tenantId }) => tenantId),
    sections.map(({ payload }) => payload.byteOffset - bytes.byteOffset + 1),
    sections.map(({ payload }) => payload.length),
  ];
}

/** Puts the payloads of sections into one buffer. */
export function joinPayloads(sections: readonly NumberedSection[]): SectionRows {
  const bytes = Buffer.concat(sections.map(({ payload }) => payload));
  let end = 0;
  const placed = sections.map((section) => {
    end += section.payload.length;
    return { ...section, payload: bytes.subarray(end - section.payload.length, end) };
  });
  return { bytes, sections: placed };
}

interface Row {
  number: number;
  first_seq: number;
  kind: SectionKind;
  tenant_id: string;
  payload: Buffer | null;
}

/** Yields the sections of a log after a number, page by page. */
export async function* readLog(query: Query, logId: string, afterNumber: number): AsyncGenerator<NumberedSection[]> {
  for (let after = afterNumber; ;) {
    const rows = await query<Row>(READ, [logId, after]);
    const page = rows.flatMap(({ number, first_seq, kind, tenant_id, payload }) =>
      payload === null ? [] : { number, kind, tenantId: tenant_id, logId, firstSeq: first_seq, payload },
    );
    if (page.length > 0) yield page;
    if (page.length === rows.length && rows.length < PAGE_SECTIONS) return;
    after = page.at(-1)?.number ?? after;
  }
}
