import { journalEntry, type Origin } from "../core/storage/journal-entry.ts";
import type { Statement } from "../core/storage/requests.ts";
import type { SessionRecord } from "./session-record.ts";

/** Returns the state of a session for the audit: of the texts that users wrote, it has only the length. */
export function auditedSession({ name, agentType, projectId, metadata, archived }: SessionRecord): Record<string, unknown> {
  return { nameLength: name.length, agentType, projectId, metadataLength: JSON.stringify(metadata).length, archived };
}

/** Returns the statement that records a new session in the journal. */
export function creationEntry(origin: Origin, record: SessionRecord, forkedFrom?: string): Statement {
  return journalEntry(origin, {
    type: "session.created",
    subject: `sessions/${record.id}`,
    data: { agentType: record.agentType, ...(forkedFrom === undefined ? {} : { forkedFrom }) },
    before: null,
    after: auditedSession(record),
  });
}

/** Returns the statement that records a change of a session in the journal. */
export function changeEntry(origin: Origin, before: SessionRecord, after: SessionRecord): Statement {
  const archiving = after.archived ? "session.archived" : "session.unarchived";
  return journalEntry(origin, {
    type: before.archived === after.archived ? "session.updated" : archiving,
    subject: `sessions/${after.id}`,
    data: {},
    before: auditedSession(before),
    after: auditedSession(after),
  });
}
