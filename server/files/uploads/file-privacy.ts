import type { Permission } from "../../../generated/gateway/types.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { Statement } from "../../core/storage/requests.ts";

/** Values of the column `is_private`, by what an archive contains. Only its creator reads a private file; a draft until a prompt uses it. */
export const PRIVACY = { draft: -1, none: 0, sessions: 1, tenant: 2 } as const;
export type Privacy = keyof typeof PRIVACY;

/** Permissions to read all parts of a tenant, in addition to `session:read`. */
export const TENANT_PARTS: readonly Permission[] = [
  "file:read",
  "config:read",
  "project:read",
  "skill:read",
  "automation:read",
  "room:read",
  "member:read",
  "credential:read",
];

/** A user, with the most private kind of their own files that they may read. */
export interface FileReader {
  readonly userId: string;
  readonly upTo: Privacy;
}

/** Describes a caller as a reader of files. An API key must not get from an archive what it may not read directly. */
export function fileReader(caller: Pick<Membership, "userId" | "may">): FileReader {
  const { userId } = caller;
  if (!caller.may("session:read")) return { userId, upTo: "none" };
  return { userId, upTo: TENANT_PARTS.every((permission) => caller.may(permission)) ? "tenant" : "sessions" };
}

/** Returns the statement that makes a user's own upload private for an import. A file that was attached keeps the audience of its sessions. */
export function hideArchive(fileId: string, userId: string): Statement {
  const sql = `UPDATE files SET is_private = ${PRIVACY.sessions} WHERE id = ? AND created_by = ? AND is_private = ${PRIVACY.none}
    AND NOT EXISTS (SELECT 1 FROM file_uses WHERE file_id = files.id)`;
  return { sql, params: [fileId, userId] };
}
