import { lstatSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { StorageKinds } from "../../../../generated/gateway/types.ts";
import type { Layout } from "./layout.ts";

/* These functions block their thread. At `deadline`, a time of `performance.now()`, they return what they have counted. */

export type SessionBytes = Pick<StorageKinds, "workspaces" | "history">;
export type SharedBytes = Required<Omit<StorageKinds, keyof SessionBytes>>;

/** An entry of a package cache that can be removed on its own. */
export interface CachePart {
  readonly cache: string;
  readonly path: string;
  readonly bytes: number;
}

/** Folders of a cache whose entries are parts. */
const DIVIDED = ["", "npm", "pip"];

/** Measures a session. A folder in which it works in place is not one of its folders. */
export function sessionBytes(layout: Layout, sessionId: string, deadline: number): SessionBytes {
  const workspace = layout.workspace(sessionId);
  return { history: diskUse(`${layout.session(sessionId)}/`, deadline, workspace), workspaces: diskUse(workspace, deadline) };
}

/** Measures what a tenant has beside its sessions. */
export function sharedBytes(layout: Layout, tenantId: string, deadline: number): SharedBytes {
  const mirrors = layout.mirrors(tenantId);
  return {
    other: diskUse(`${layout.tenantFiles(tenantId)}/`, deadline, mirrors),
    mirrors: diskUse(`${mirrors}/`, deadline),
    caches: diskUse(`${layout.tenantCaches(tenantId)}/`, deadline),
  };
}

export function cacheParts(layout: Layout, tenantId: string, deadline: number): CachePart[] {
  const partsOf = (cache: string, path: string): CachePart[] => {
    const place = join(cache, path);
    const isDivided = DIVIDED.includes(path) && lstatSync(place, { throwIfNoEntry: false })?.isDirectory();
    return isDivided
      ? readdirSync(place).flatMap((name) => partsOf(cache, join(path, name)))
      : [{ cache, path, bytes: diskUse(place, deadline) }];
  };
  const folder = layout.tenantCaches(tenantId);
  return readdirSync(folder).flatMap((name) => partsOf(join(folder, name), ""));
}

export function totalOf(bytes: Partial<StorageKinds>): number {
  return Object.values(bytes).reduce((sum, part) => sum + part, 0);
}

/**
 * Returns the bytes that a folder takes on its disk. Follows no links in it, and divides a file among its hard links.
 *
 * @param folder with a slash at its end, it may itself be a symlink
 */
function diskUse(folder: string, deadline: number, except = ""): number {
  // Names need not be UTF-8, so paths have one character for each byte.
  const [root, skipped] = [folder, except].map((path) => Buffer.from(path).toString("latin1"));
  const pending: string[] = [];
  let bytes = 0;
  for (let path = root; path !== undefined && performance.now() < deadline; path = pending.pop()) {
    if (path === skipped) continue;
    try {
      const location = Buffer.from(path, "latin1");
      const facts = lstatSync(location);
      bytes += (facts.blocks * 512) / (facts.isFile() ? facts.nlink || 1 : 1);
      if (facts.isDirectory()) for (const name of readdirSync(location, "latin1")) pending.push(join(path, name));
    } catch {
      // An agent has removed the entry, or made it unreadable.
    }
  }
  return Math.round(bytes);
}
