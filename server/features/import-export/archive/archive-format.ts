import { createHash } from "node:crypto";
import { join } from "node:path";
import type { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Archive, ArchiveEntry } from "../../../../generated/gateway/types.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";

/** Version of the format that the gateway writes, and the newest one that it reads. */
export const ARCHIVE_VERSION = 1;
export const MANIFEST = "manifest.json";
/** Maximum number of parts of a path. */
const MAX_DEPTH = 100;

/** Name of a list with one item per line. */
export type ListName = Exclude<keyof Archive, "manifest" | "sessions" | "events" | "roomEvents">;
/** An item of a list. */
export type ItemOf<Name extends ListName> = NonNullable<Archive[Name]>[number];

/** Limits of an archive. An export keeps them too, so that every archive can be imported. */
export type ArchiveLimits = { readonly [Name in Extract<keyof typeof LIMITS, `archive${string}`>]: number };

/** Lists that an import only reports. They differ between gateways until people have joined. */
const REPORTED: ReadonlySet<string> = new Set([listEntry("members"), listEntry("credentials")]);

/** Folder of the session whose checkpoints or repository an entry holds. */
const GIT_ENTRY = /^(sessions\/[^/]+\/)(checkpoints\.pack$|workspace\/\.git\/)/;

/** Returns the path at which the pack of an imported session waits until its store receives it. */
export function waitingPack(layout: Layout, sessionId: string): string {
  return join(layout.session(sessionId), "checkpoints.pack");
}

export function listEntry(name: ListName): string {
  return `${name}.jsonl`;
}

export function roomEventsEntry(roomId: string): string {
  return `rooms/${roomId}.jsonl`;
}

/** Returns the names of the entries of a session. Those that end with a slash are folders. */
export function sessionEntries(sessionId: string) {
  const folder = `sessions/${sessionId}/`;
  return {
    folder,
    session: `${folder}session.json`,
    events: `${folder}events.jsonl`,
    baseline: `${folder}baseline`,
    checkpoints: `${folder}checkpoints.pack`,
    lfs: `${folder}lfs/`,
    versions: `${folder}versions/`,
    workspace: `${folder}workspace/`,
  };
}

/** Returns the hash by which the contents of two archives are compared. */
export function contentHashOf(entries: readonly ArchiveEntry[]): string {
  const digest = createHash("sha256");
  const names = new Set(entries.map(({ name }) => name));
  // These bytes depend on how git has stored the objects. The checkpoints and refs in `session.json` identify their content.
  const isStoredByGit = (name: string) => names.has(`${GIT_ENTRY.exec(name)?.[1]}checkpoints.pack`);
  for (const { name, hash, executable } of entries) {
    if (!REPORTED.has(name) && !isStoredByGit(name)) digest.update(`${hash} ${executable ? "x" : "-"} ${name}\0`);
  }
  return digest.digest("hex");
}

/** Returns why a relative path cannot be used as it is; null if it stays inside its folder on every system. */
export function pathDefect(path: string): string | null {
  if (path.startsWith("/") || /^[A-Za-z]:[/\\]/.test(path)) return "The path is absolute.";
  if (path.includes("\\")) return "The path contains a backslash.";
  if (path.includes("\0") || path.includes("\ufffd")) return "The path contains NUL, or is not valid UTF-8.";
  const parts = path.split("/");
  if (parts.length > MAX_DEPTH) return `The path has more than ${MAX_DEPTH} parts.`;
  if (parts.includes("..")) return "The path leads out of its folder.";
  return parts.includes("") || parts.includes(".") ? 'The path has an empty part or a "." part.' : null;
}
