import { type Actor, journalEntry } from "../core/storage/journal-entry.ts";
import type { Statement } from "../core/storage/requests.ts";
import { accessFields, changesAccess, type SessionRecord } from "./session-record.ts";

/** Returns the state of a session for the audit: of the texts that users wrote, it has only the length. */
export function auditedSession(record: SessionRecord): Record<string, unknown> {
  const { name, agentType, projectId, metadata, archived } = record;
  return {
    nameLength: name.length,
    agentType,
    projectId,
    metadataLength: JSON.stringify(metadata).length,
    archived,
    ...accessFields(record),
  };
}

/** Returns the statement that records a new session in the journal. */
export function creationEntry(actor: Actor, record: SessionRecord, forkedFrom?: string): Statement {
  return journalEntry(actor, {
    type: "session.created",
    subject: `sessions/${record.id}`,
    data: { agentType: record.agentType, ...(forkedFrom === undefined ? {} : { forkedFrom }) },
    before: null,
    after: auditedSession(record),
  });
}

/** Returns the statement that records a change of a session in the journal. @param isOpening see `SessionsService.changeMembers` */
export function changeEntry(actor: Actor, before: SessionRecord, after: SessionRecord, isOpening = false): Statement {
  const archiving = after.archived ? "session.archived" : "session.unarchived";
  const change = { subject: `sessions/${after.id}`, before: auditedSession(before), after: auditedSession(after) };
  if (isOpening) return journalEntry(actor, { ...change, type: "session.opened", data: { owner: after.createdBy } });
  if (changesAccess(before, after)) {
    return journalEntry(actor, { ...change, type: "session.access_changed", data: { visibility: after.visibility } });
  }
  return journalEntry(actor, { ...change, type: before.archived === after.archived ? "session.updated" : archiving, data: {} });
}
