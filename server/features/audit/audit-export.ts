import { serializeAuditEntry } from "../../../generated/gateway/serializers.ts";
import type { AuditEntry } from "../../../generated/gateway/types.ts";
import type { Person } from "../../core/request/membership.ts";
import { csvCell } from "../../core/util/escaping.ts";
import type { EntryFilter, JournalReader } from "./journal-reader.ts";
import { toAuditEntry } from "./present-entry.ts";

const PAGE = 1000;
const COLUMNS = [
  "sequence",
  "time",
  "type",
  "subject",
  "subjectname",
  "actor",
  "actorname",
  "address",
  "correlationid",
  "data",
  "before",
  "after",
  "id",
] as const;

/** Writes one entry as a line. */
type Format = (entry: AuditEntry) => string;

/** Yields the audit as JSON Lines, oldest entry first. */
export function exportJsonLines(reader: JournalReader, auditor: Person, filter: EntryFilter): AsyncGenerator<string> {
  return exportLines(reader, auditor, filter, (entry) => `${serializeAuditEntry(entry)}\n`);
}

/** Yields the audit as CSV (RFC 4180), oldest entry first. */
export async function* exportCsv(reader: JournalReader, auditor: Person, filter: EntryFilter): AsyncGenerator<string> {
  yield `${COLUMNS.join(",")}\r\n`;
  yield* exportLines(reader, auditor, filter, (entry) => `${COLUMNS.map((column) => csvCell(cellText(entry[column]))).join(",")}\r\n`);
}

async function* exportLines(
  reader: JournalReader,
  { tenantId, userId }: Person,
  filter: EntryFilter,
  format: Format,
): AsyncGenerator<string> {
  const scope = { kind: "audit", userId } as const;
  for (let start = 0, isAtEnd = false; !isAtEnd;) {
    const { rows, reached, isComplete } = await reader.read(tenantId, { ...filter, scope, order: "oldest", start, limit: PAGE });
    if (rows.length > 0) yield rows.map((row) => format(toAuditEntry(tenantId, row, false))).join("");
    start = reached;
    isAtEnd = isComplete;
  }
}

function cellText(value: unknown): string {
  if (value === undefined || value === null) return "";
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}
