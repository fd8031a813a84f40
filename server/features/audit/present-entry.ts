import type { AuditEntry, JournalEntry } from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { JournalRow } from "./journal-reader.ts";
import { jsonDiff } from "./json-diff.ts";

/**
 * Converts a row to the representation sent to clients.
 *
 * @param isAuditor whether the client may read the audit, and therefore the addresses of others
 */
export function toEntry(tenantId: string, row: JournalRow, isAuditor: boolean): JournalEntry {
  const { id, type, subject, time, data, sequence, actor, correlation_id: correlationId, address } = row;
  return {
    specversion: "1.0",
    id,
    source: `/tenants/${tenantId}`,
    type,
    subject,
    time: new Date(time).toISOString(),
    data: parseExact(data) as Record<string, unknown>,
    sequence,
    actor,
    ...(correlationId === null ? {} : { correlationid: correlationId }),
    ...(address === null || !isAuditor ? {} : { address }),
  };
}

/** Converts a row with a change. */
export function toAuditEntry(tenantId: string, row: JournalRow, withDiff: boolean): AuditEntry {
  const { before, after } = parseExact(row.change ?? '{"before":null,"after":null}') as { before: unknown; after: unknown };
  return {
    ...toEntry(tenantId, row, true),
    before,
    after,
    ...(typeof row.actor_name === "string" ? { actorname: row.actor_name } : {}),
    ...(typeof row.subject_name === "string" ? { subjectname: row.subject_name } : {}),
    ...(withDiff ? { diff: jsonDiff(before, after) } : {}),
  };
}
