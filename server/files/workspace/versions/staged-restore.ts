import { createWriteStream } from "node:fs";
import { link, lstat, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { pipeline } from "node:stream/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { whenNotHeld } from "../../../core/util/work-guard.ts";
import { Spellings } from "../spellings.ts";
import { listFolder, removeFromWorkspace } from "../workspace.ts";
import { nullIfMissing, nullIfOutside, openInside, resolveInside, withEntry } from "../workspace-path.ts";
import type { VersionBlobs } from "./version-blobs.ts";
import { createVersion, moveVersion, type PathPermissions, restorePermissions, withWritableFolders } from "./write-version.ts";

/** State of a file after a restore. */
export interface RestoreTarget {
  readonly path: string;
  /** Size in bytes. */
  readonly size: number;
  /** Hash of a stored version; null to delete the file. */
  readonly hash: string | null;
  /** Absent if it was not recorded. */
  readonly mode?: FileMode;
  /** File of the workspace that has the content, if no version of it is stored. Another target has to delete or replace it. */
  readonly source?: string;
  /** Symlinks and empty folders that are removed, in this order, to make room for the file. */
  readonly obstacles?: readonly string[];
}

/** Additional effects of a restore. */
export interface RestoreOptions {
  /** `seq` of the last event before those of the restore. */
  readonly afterSeq: number;
  /** Whether the agent loses its memory of the session. */
  readonly forgetsAgent: boolean;
  /** Permissions that files get afterwards, whether they are targets or not. */
  readonly permissions?: PathPermissions;
}

/** The session whose files are restored. */
interface RestorePlace {
  readonly sessionId: string;
  readonly workspace: string;
}

interface Plan extends RestoreOptions {
  /** The files in the folder are named by the index of their target. */
  readonly targets: readonly RestoreTarget[];
}

const PLAN = "plan.json";

/**
 * A restore of workspace files that takes effect completely or not at all. Everything that needs space on the disk happens first. After
 * the events of the restore are committed, files are only moved and deleted, if necessary by the next process.
 */
export class StagedRestore {
  /** Targets whose content is stored. */
  readonly targets: readonly RestoreTarget[];
  readonly #layout: Layout;
  readonly #sessionId: string;
  readonly #workspace: string;
  readonly #plan: Plan;

  private constructor(layout: Layout, { sessionId, workspace }: RestorePlace, plan: Plan) {
    this.#layout = layout;
    this.#sessionId = sessionId;
    this.#workspace = workspace;
    this.#plan = plan;
    this.targets = plan.targets;
  }

  /** Copies the stored versions. Omits those that are missing. */
  static async stage(
    layout: Layout,
    place: RestorePlace,
    given: readonly RestoreTarget[],
    options: RestoreOptions,
    blobs: VersionBlobs,
  ): Promise<StagedRestore> {
    const { sessionId, workspace } = place;
    const folder = layout.restoring(sessionId);
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    const contents = await blobs.extract(
      given.flatMap(({ hash }) => hash ?? []),
      folder,
    );
    const targets: RestoreTarget[] = [];
    for (const target of given) {
      const copy = join(folder, String(targets.length));
      if (target.source !== undefined) await stageWorkspaceFile(workspace, target.source, copy);
      const content = target.hash === null || target.source !== undefined ? null : contents.get(target.hash);
      if (typeof content === "string") await createVersion(copy, content, target.mode);
      if (content !== undefined) targets.push(target);
    }
    const plan = { ...options, targets };
    await writeFile(join(folder, `${PLAN}.new`), JSON.stringify(plan));
    await rename(join(folder, `${PLAN}.new`), join(folder, PLAN));
    return new StagedRestore(layout, place, plan);
  }

  /**
   * Completes the restore that an earlier process has begun, or discards it if its events were not committed.
   *
   * @param isCommitted whether the log has an event of a restore after the given one
   */
  static async finish(
    layout: Layout,
    place: RestorePlace,
    isCommitted: (afterSeq: number) => Promise<boolean>,
    logger: Logger,
  ): Promise<void> {
    const text = await readFile(join(layout.restoring(place.sessionId), PLAN), "utf8").catch(nullIfMissing);
    if (text === null) return;
    const plan = parsedJson(text) as Plan | undefined;
    // A power cut can leave the plan incomplete, and the staged files with it.
    if (!plan) {
      logger.warn("discarding a damaged restore");
      return rm(layout.restoring(place.sessionId), { recursive: true, force: true });
    }
    const staged = new StagedRestore(layout, place, plan);
    if (await isCommitted(plan.afterSeq)) await staged.apply(logger);
    else await staged.discard();
  }

  /** Changes the workspace. Call it when the events are committed. Can be repeated. */
  async apply(logger: Logger): Promise<void> {
    const workspace = this.#workspace;
    const attempt = (change: Promise<void>) => change.catch((error: unknown) => logger.warn({ error }, "restoring a file failed"));
    await whenNotHeld();
    if (this.#plan.forgetsAgent) await rm(this.#layout.agentMemory(this.#sessionId), { force: true });
    const paths = this.targets.map(({ path }) => path);
    await withWritableFolders(workspace, paths, () => this.#placeTargets(attempt));
    await attempt(restorePermissions(workspace, this.#plan.permissions ?? []));
    await this.discard();
  }

  async #placeTargets(attempt: (change: Promise<void>) => Promise<void>): Promise<void> {
    const workspace = this.#workspace;
    // A deleted file may be in the place of a folder that is needed.
    const before = new Spellings(workspace);
    for (const { path, hash } of this.targets) {
      // In another case, it is a file that an earlier process has restored.
      if (hash === null && (await before.of(path)) === path) await attempt(removeFile(workspace, path));
    }
    for (const [index, { path, hash, mode, obstacles = [] }] of this.targets.entries()) {
      const source = join(this.#layout.restoring(this.#sessionId), String(index));
      // An earlier process may have moved it.
      if (hash === null || (await lstat(source).catch(nullIfMissing)) === null) continue;
      for (const obstacle of obstacles) await attempt(removeObstacle(workspace, obstacle));
      await attempt(moveVersion(workspace, path, source, mode));
    }
    const after = new Spellings(workspace);
    for (const { path, hash } of this.targets) if (hash !== null) await attempt(after.restore(path));
  }

  async discard(): Promise<void> {
    const folder = this.#layout.restoring(this.#sessionId);
    // Without its plan, the rest of the folder has no meaning.
    await whenNotHeld();
    await rm(join(folder, PLAN), { force: true });
    await rm(folder, { recursive: true, force: true });
  }
}

/** Gives a file of the workspace a second name outside of it, or copies it if the file system has no hard links. */
async function stageWorkspaceFile(workspace: string, path: string, staged: string): Promise<void> {
  await withEntry(workspace, path, { follows: "none" }, ({ location }) => link(location, staged).catch(() => undefined));
  if ((await lstat(staged).catch(nullIfMissing))?.isFile()) return;
  await rm(staged, { force: true });
  const file = await openInside(workspace, path, { follows: "none" });
  if (file === null) throw new GatewayError("FILE_NOT_FOUND", "A file was removed while it was being restored. Try again.");
  await pipeline(file.pieces(), createWriteStream(staged, { flags: "wx" })).finally(() => file.close());
}

async function removeObstacle(workspace: string, path: string): Promise<void> {
  if (!(await removeFromWorkspace(workspace, path, "link", "none"))) await removeFromWorkspace(workspace, path, "folder", "none");
}

/** Deletes a file or symlink, and the folders that are empty then. Follows no symlink, behind which another file would be. */
export async function removeFile(workspace: string, path: string): Promise<void> {
  const remove = (kind: "file" | "link") => removeFromWorkspace(workspace, path, kind, "none").catch(nullIfOutside);
  if (((await remove("file")) || (await remove("link"))) === null) return;
  let parent = posix.dirname(path);
  while (parent !== "." && (await removeFromWorkspace(workspace, parent, "folder", "none"))) parent = posix.dirname(parent);
}

/**
 * Returns the symlinks and folders that are in the way of a file, innermost first. Returns null if a file that stays is in the way.
 *
 * @param deletions paths of the files that do not stay
 */
export async function findObstacles(workspace: string, path: string, deletions: ReadonlySet<string>): Promise<string[] | null> {
  // Find the innermost entry on the way whose own folders are real.
  for (let at = path; at !== ""; at = at.slice(0, Math.max(at.lastIndexOf("/"), 0))) {
    const entry = await withEntry(workspace, at, { follows: "none" }, async ({ facts }) => ({ facts })).catch(nullIfOutside);
    if (entry === null) continue;
    const { facts } = entry;
    if (facts?.isSymbolicLink()) return at === path ? [] : [at];
    if (at !== path) return facts === null || facts.isDirectory() || deletions.has(at) ? [] : null;
    if (!facts?.isDirectory()) return [];
    const inner = await listFolder(workspace, path, Number.POSITIVE_INFINITY, LIMITS.workspaceFiles);
    if (inner.length >= LIMITS.workspaceFiles || inner.some((one) => one.type === "file" && !deletions.has(one.path))) return null;
    return [...inner.flatMap((one) => (one.type === "file" ? [] : [one.path])).reverse(), path];
  }
  // The workspace is missing, or was replaced by a symlink.
  return resolveInside(workspace, "").then(() => [], nullIfOutside);
}
