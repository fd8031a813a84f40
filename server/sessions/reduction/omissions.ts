import { WORKSPACE_CACHE } from "../../agents/home/package-caches.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { type BytePath, toBytePath } from "../../core/util/byte-path.ts";
import { untrackedFolders } from "../../files/workspace/git-index.ts";
import { hasDependencies } from "../../files/workspace/ignored-folders.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import { homeCaches } from "./home-caches.ts";
import { listWorkspace } from "./rebuildable.ts";
import { SetupFiles } from "./setup-files.ts";
import { readSetup } from "./setup-record.ts";

/** The folders that a copy of a session omits. */
export interface Omissions {
  /** All omitted folders, as `workspace/…` and `home/…`. */
  readonly paths: ReadonlySet<BytePath>;
  /** The folders that the set-up command or a build creates again, relative to the workspace. */
  readonly rebuildable: readonly string[];
  /** Content of `Layout.setupFiles` that makes the copy repeat its set-up; undefined if the file needs no change. */
  readonly record: string | undefined;
}

interface OmissionOptions {
  /** Folders of an earlier `rebuildable` that are not read again. */
  readonly unchanged?: readonly string[];
  /** Whether to omit the dependencies that a set-up command is installing. Only for a copy that is updated when the command ends. */
  readonly omitsUnfinished?: boolean;
}

const MAX_INDEX_BYTES = 32 * 1024 * 1024;

/** Selects what backups, exports, moves and the bucket omit. A folder stays if it has tracked files or cannot be examined. */
export async function selectOmissions(layout: Layout, sessionId: string, options: OmissionOptions = {}): Promise<Omissions> {
  const { paths: rebuildable = [], record } = (await findRebuildable(layout, sessionId, options).catch(() => null)) ?? {};
  const ofWorkspace = [...rebuildable, WORKSPACE_CACHE].map((path) => `workspace/${path}`);
  const ofHome = (await homeCaches(layout.home(sessionId)).catch(() => [])).map((path) => `home/${path}`);
  return { paths: new Set([...ofWorkspace, ...ofHome].map(toBytePath)), rebuildable, record };
}

/** Splits a path of the data folder into a session and a path as in `Omissions.paths`. Returns null outside of sessions. */
export function splitSessionPath(path: BytePath): { readonly sessionId: string; readonly inner: BytePath } | null {
  const [, parent, sessionId, rest = ""] = /^(sessions|workspaces)\/([^/]+)(.*)$/s.exec(path) ?? [];
  return sessionId === undefined ? null : { sessionId, inner: parent === "sessions" ? rest.slice(1) : `workspace${rest}` };
}

async function findRebuildable(layout: Layout, id: string, options: OmissionOptions): Promise<{ paths: string[]; record?: string } | null> {
  const [workspace, setup] = [layout.workspace(id), await readSetup(layout, id)];
  if (setup === null) return null;
  // A command that is interrupted runs again.
  const isUnfinished = options.omitsUnfinished && setup.processId !== undefined && setup.report === undefined;
  const found = isUnfinished
    ? { paths: (await listWorkspace(workspace)).folders.filter(hasDependencies) }
    : await new SetupFiles(layout, id).omissions(options.unchanged);
  const index = found && (await readInside(workspace, ".git/index", MAX_INDEX_BYTES));
  return found && index && { ...found, paths: untrackedFolders(index, found.paths) };
}
