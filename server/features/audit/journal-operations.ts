import type * as rest from "../../../generated/gateway/operations.ts";
import { serializeAuditEntry, serializeJournalEntry } from "../../../generated/gateway/serializers.ts";
import { decodeCursor, encodeCursor, limitPageBytes } from "../../core/request/paging.ts";
import { SSE_TYPE } from "../../sessions/api/event-streams.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { exportCsv, exportJsonLines } from "./audit-export.ts";
import type { EntryRun, EntryScope, JournalReader, JournalRow } from "./journal-reader.ts";
import type { JournalStreams } from "./journal-streams.ts";
import { toAuditEntry, toEntry } from "./present-entry.ts";

/** `/api/v1/journal` */
export class JournalOperations implements rest.JournalOperations<SessionCall> {
  readonly #reader: JournalReader;
  readonly #streams: JournalStreams;

  constructor(reader: JournalReader, streams: JournalStreams) {
    this.#reader = reader;
    this.#streams = streams;
  }

  async list({ limit, cursor, order, lastEventId, ...filter }: rest.JournalListInput, call: SessionCall): Promise<rest.JournalListResult> {
    const { membership } = call;
    const { tenantId } = membership;
    const isAuditor = () => membership.may("audit:read");
    const scope = (): EntryScope => ({ kind: isAuditor() ? "all" : "sessions", userId: membership.userId });
    if (call.accepts(SSE_TYPE)) {
      const serialize = (row: JournalRow) => serializeJournalEntry(toEntry(tenantId, row, isAuditor()));
      const body = await this.#streams.open({ tenantId, filter, scope, serialize }, lastEventId, call.http);
      return { status: 200, contentType: SSE_TYPE, body };
    }
    const run = await this.#reader.read(tenantId, { ...filter, scope: scope(), order, start: positionOf(cursor), limit });
    return { status: 200, body: toPage(run, (row) => toEntry(tenantId, row, isAuditor())) };
  }
}

/** `/api/v1/audit` */
export class AuditOperations implements rest.AuditOperations<SessionCall> {
  readonly #reader: JournalReader;
  readonly #streams: JournalStreams;

  constructor(reader: JournalReader, streams: JournalStreams) {
    this.#reader = reader;
    this.#streams = streams;
  }

  async list(
    { limit, cursor, order, diff, lastEventId, ...filter }: rest.AuditListInput,
    call: SessionCall,
  ): Promise<rest.AuditListResult> {
    const { tenantId, userId } = call.membership;
    const scope: EntryScope = { kind: "audit", userId };
    if (call.accepts(SSE_TYPE)) {
      const serialize = (row: JournalRow) => serializeAuditEntry(toAuditEntry(tenantId, row, diff));
      const body = await this.#streams.open({ tenantId, filter, scope: () => scope, serialize }, lastEventId, call.http);
      return { status: 200, contentType: SSE_TYPE, body };
    }
    const run = await this.#reader.read(tenantId, { ...filter, scope, order, start: positionOf(cursor), limit });
    return { status: 200, body: toPage(run, (row) => toAuditEntry(tenantId, row, diff)) };
  }

  async export({ format, ...filter }: rest.AuditExportInput, { membership }: SessionCall): Promise<rest.AuditExportResult> {
    return format === "csv"
      ? { status: 200, contentType: "text/csv", body: exportCsv(this.#reader, membership, filter) }
      : { status: 200, contentType: "application/x-ndjson", body: exportJsonLines(this.#reader, membership, filter) };
  }
}

function positionOf(cursor: string | undefined): number | undefined {
  return cursor === undefined ? undefined : decodeCursor<[number]>(cursor, ["number"])[0];
}

function toPage<Item extends { sequence: number }>({ rows, reached, isComplete }: EntryRun, present: (row: JournalRow) => Item) {
  const items = limitPageBytes(rows.map(present));
  const last = items.at(-1);
  if (items.length < rows.length && last !== undefined) return { items, nextCursor: encodeCursor([last.sequence]) };
  return { items, nextCursor: isComplete ? null : encodeCursor([reached]) };
}
