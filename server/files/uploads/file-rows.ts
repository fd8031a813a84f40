import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { UploadedFile } from "../../../generated/gateway/types.ts";
import { type Actor, journalEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import { fileVisibleTo, IS_FILE_OF_TENANT } from "../../core/storage/session-visibility.ts";
import { type FileReader, PRIVACY } from "./file-privacy.ts";

/** A row of the table `files`. Times are Unix milliseconds. */
export interface FileRow {
  number: number;
  id: string;
  name: string;
  mime_type: string;
  size: number;
  hash: string;
  created_by: string;
  created_at: number;
  /** Time of the file's first use. Until then it is `NOT_USED`, or null if the file is deleted for lack of use. */
  used_at: number | null;
  deleted_at: number | null;
  expires_at: number | null;
  /** A value of `PRIVACY`. */
  is_private: number;
  is_counted: number;
}

export type NewFileRow = Omit<FileRow, "number">;

/** A condition of a query, with its parameters. */
export type Condition = readonly [sql: string, ...params: SqlValue[]];

/** User who attaches a file, and the session of their prompt. */
export interface FileUse {
  readonly userId: string;
  readonly sessionId: string;
}

/** Name of a file in the audit log. Drafts and the files of private sessions have none. */
export const AUDITED_FILE_NAME = `CASE WHEN is_private >= 0 AND ${IS_FILE_OF_TENANT} THEN name ELSE '' END`;

/** Value of `used_at` for a file that stays although nothing has used it. */
export const NOT_USED = 0;

/** Sets `used_at` to the parameter, but later than the upload, so that the version of the file changes. */
export const MARK_USED = `used_at = coalesce(nullif(used_at, ${NOT_USED}), max(?, created_at + 1))`;

/** Returns the condition for files that exist or can be restored. It holds whether or not the sweep has run. */
export function isPresent(now: number): Condition {
  return ["(expires_at IS NULL OR expires_at > ?) AND (deleted_at IS NULL OR deleted_at >= ?)", now, now - LIMITS.deletedFileTime];
}

/** Returns the condition for files that a user sees. Without a user, all private files are hidden. */
export function isVisibleTo(reader: FileReader | null): Condition {
  const userId = reader?.userId ?? null;
  return allOf(
    ["(is_private = 0 OR (created_by = ? AND is_private <= ?))", userId, PRIVACY[reader?.upTo ?? "none"]],
    fileVisibleTo(userId),
  );
}

/**
 * Returns the statements that record that a user attaches a file in a session. If its uploader is the first, the file is from then on
 * visible only to those who see a session that has it. Nobody can hide a file that others may depend on.
 */
export function recordUse({ id, created_by, used_at }: FileRow, { userId, sessionId }: FileUse, now: number): Statement[] {
  const forTenant = "INSERT INTO file_uses SELECT ?, '' WHERE NOT EXISTS (SELECT 1 FROM file_uses WHERE file_id = ?)";
  return [
    ...(isUnused(used_at) && created_by === userId ? [] : [{ sql: forTenant, params: [id, id] }]),
    { sql: "INSERT OR IGNORE INTO file_uses VALUES (?, ?)", params: [id, sessionId] },
    { sql: `UPDATE files SET ${MARK_USED}, is_private = 0 WHERE id = ?`, params: [now, id] },
  ];
}

/** Combines conditions that all have to hold. */
export function allOf(...conditions: readonly Condition[]): Condition {
  return [conditions.map(([sql]) => sql).join(" AND "), ...conditions.flatMap(([, ...params]) => params)];
}

/** Returns the statements that record a file. */
export function insertion(actor: Actor, row: NewFileRow): Statement[] {
  const { id, mime_type: mimeType, size, hash } = row;
  const data = { mimeType, size, hash };
  const columns = Object.keys(row);
  return [
    { sql: "INSERT OR IGNORE INTO objects (hash, size) VALUES (?, ?)", params: [hash, size] },
    { sql: `INSERT INTO files (${columns.join(", ")}) VALUES (${columns.map(() => "?").join(", ")})`, params: Object.values(row) },
    journalEntry(actor, { type: "file.uploaded", subject: `files/${id}`, data, before: null, after: data }),
  ];
}

/** Returns the statements that delete a file. @param condition further condition under which it is deleted */
export function deletion(actor: Actor, row: FileRow, now: number, condition = "TRUE"): Statement[] {
  return [
    { sql: `UPDATE files SET deleted_at = ? WHERE id = ? AND deleted_at IS NULL AND ${condition}`, params: [now, row.id] },
    journalEntry(actor, { type: "file.deleted", subject: `files/${row.id}`, data: {}, before: auditedState(row), after: null }),
  ];
}

/** Returns the statements that restore a deleted file. They fail if the file no longer exists. */
export function restoration(actor: Actor, row: FileRow, now: number): Statement[] {
  const { id } = row;
  return [
    { sql: `UPDATE files SET ${MARK_USED} WHERE id = ?`, params: [now, id], expectChanges: 1 },
    { sql: "UPDATE files SET deleted_at = NULL WHERE id = ? AND deleted_at IS NOT NULL", params: [id] },
    journalEntry(actor, { type: "file.restored", subject: `files/${id}`, data: {}, before: null, after: auditedState(row) }),
  ];
}

/** Returns the statements that remove a file permanently. @param condition further condition under which it is removed */
export function purge(actor: Actor, row: FileRow, now: number, [condition, ...params]: Condition = ["TRUE"]): Statement[] {
  const { id, hash } = row;
  return [
    // Readers of the journal learn from `file.deleted` that a file is gone, in whichever way it goes.
    ...(row.deleted_at === null ? deletion(actor, row, now) : []),
    { sql: `DELETE FROM files WHERE id = ? AND ${condition}`, params: [id, ...params] },
    journalEntry(actor, { type: "file.purged", subject: `files/${id}`, data: {}, before: auditedState(row), after: null }),
    { sql: "DELETE FROM objects WHERE hash = ? AND NOT EXISTS (SELECT 1 FROM files WHERE hash = ?)", params: [hash, hash] },
  ];
}

/** Returns the version of a file. It changes once, with the first use, which ends the expiry of a draft. */
export function fileVersion({ used_at, created_at }: NewFileRow): number {
  return isUnused(used_at) || used_at === created_at ? 1 : 2;
}

export function toUploadedFile(row: NewFileRow): UploadedFile {
  const { id, name, mime_type: mimeType, size, hash, created_by: createdBy, created_at, deleted_at } = row;
  const expiresAt = expiryTime(row);
  return {
    ...{ id, name, mimeType, size, hash, createdBy, createdAt: new Date(created_at).toISOString() },
    ...(Number.isFinite(expiresAt) && { expiresAt: new Date(expiresAt).toISOString() }),
    ...(deleted_at !== null && { deletedAt: new Date(deleted_at).toISOString() }),
  };
}

/** Returns the statement that makes a file with a time of expiry expire at the latest at a time, in Unix milliseconds. */
export function expireFile(id: string, time: number): Statement {
  return { sql: "UPDATE files SET expires_at = ? WHERE id = ? AND expires_at > ?", params: [time, id, time] };
}

/** Returns the time at which a file is deleted or removed; infinity if it stays. */
function expiryTime({ created_at, used_at, deleted_at, expires_at }: NewFileRow): number {
  const fixed = expires_at ?? Number.POSITIVE_INFINITY;
  if (deleted_at !== null) return Math.min(fixed, deleted_at + LIMITS.deletedFileTime);
  return used_at === null ? created_at + LIMITS.unusedUploadTime : fixed;
}

function isUnused(usedAt: FileRow["used_at"]): boolean {
  return usedAt === null || usedAt === NOT_USED;
}

function auditedState({ mime_type: mimeType, size, hash }: NewFileRow) {
  return { mimeType, size, hash };
}
