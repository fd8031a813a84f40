import { stat } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { nullIfAbsent } from "../../core/util/files.ts";
import type { SessionRecord, StoredSource } from "../session-record.ts";

/** The repository and ref that a session began from. */
export interface SessionBase {
  /** Absolute path of the mirror. It does not exist before the first clone, nor for a session that was imported or is older than mirrors. */
  readonly mirror: string;
  /** Branch or tag. */
  readonly ref: string;
  /** Remote of the folder that has the branch. */
  readonly remote?: string | undefined;
}

/** Folder of a mirror with the refs of its folder's remotes. See gitnamespaces(7). */
export const NAMESPACES = "refs/namespaces/";

/** Returns the name that a ref has in a mirror. Pure. @param remote of the folder; undefined for a ref of the repository itself */
export function mirroredRef(remote: string | undefined, ref: string): string {
  return remote === undefined ? ref : `${NAMESPACES}${remote}/${ref}`;
}

/** Returns null for a session that began without a repository. Pure. */
export function sessionBase(layout: Layout, tenantId: string, { source }: Pick<SessionRecord, "source">): SessionBase | null {
  return source && { mirror: mirrorOf(layout, tenantId, source), ref: source.ref, remote: source.remote };
}

/** Returns the absolute path of the mirror from which a session borrows objects. Pure. */
export function mirrorOf(layout: Layout, tenantId: string, { repositoryId, mirror }: StoredSource): string {
  return layout.mirror(tenantId, mirror ?? repositoryId);
}

/** Returns the absolute path of a session's mirror; null if it has none, or none yet. */
export async function existingMirror(layout: Layout, tenantId: string, record: Pick<SessionRecord, "source">): Promise<string | null> {
  const mirror = sessionBase(layout, tenantId, record)?.mirror;
  return mirror !== undefined && (await stat(mirror).catch(nullIfAbsent)) !== null ? mirror : null;
}
