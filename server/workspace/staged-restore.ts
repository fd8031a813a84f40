import { constants } from "node:fs";
import { copyFile, mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { whenNotHeld } from "../foundation/work-guard.ts";
import { GatewayError } from "../request/gateway-error.ts";
import type { Layout } from "../storage/layout.ts";
import { moveToWorkspace, removeFromWorkspace } from "./workspace.ts";
import { nullIfMissing, resolveInside } from "./workspace-path.ts";

/** State of a file after a restore. */
export interface RestoreTarget {
  readonly path: string;
  /** Size in bytes. */
  readonly size: number;
  /** Hash of a stored version; null to delete the file. */
  readonly hash: string | null;
}

/** Additional effects of a restore. */
export interface RestoreOptions {
  /** `seq` of the last event before those of the restore. */
  readonly afterSeq: number;
  /** Whether the agent loses its memory of the session. */
  readonly forgetsAgent: boolean;
}

interface Plan extends RestoreOptions {
  /** The files in the folder are named by the index of their target. */
  readonly targets: readonly RestoreTarget[];
}

/** Reports a file that could not be restored. */
type Warn = (message: string, error: unknown) => void;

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
  readonly #plan: Plan;

  private constructor(layout: Layout, sessionId: string, plan: Plan) {
    this.#layout = layout;
    this.#sessionId = sessionId;
    this.#plan = plan;
    this.targets = plan.targets;
  }

  /** Copies the stored versions. Omits those that are missing, and files outside of the workspace. */
  static async stage(layout: Layout, sessionId: string, given: readonly RestoreTarget[], options: RestoreOptions): Promise<StagedRestore> {
    const folder = layout.restoring(sessionId);
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    const targets: RestoreTarget[] = [];
    for (const target of given) {
      if (!(await isInside(layout.workspace(sessionId), target.path))) continue;
      const copy = join(folder, String(targets.length));
      const copied =
        target.hash === null ||
        (await copyFile(layout.blob(sessionId, target.hash), copy, constants.COPYFILE_FICLONE).catch(nullIfMissing)) !== null;
      if (copied) targets.push(target);
    }
    const plan = { ...options, targets };
    await writeFile(join(folder, `${PLAN}.new`), JSON.stringify(plan));
    await rename(join(folder, `${PLAN}.new`), join(folder, PLAN));
    return new StagedRestore(layout, sessionId, plan);
  }

  /**
   * Completes the restore that an earlier process has begun, or discards it if its events were not committed.
   *
   * @param isCommitted whether the log has an event of a restore after the given one
   */
  static async finish(layout: Layout, sessionId: string, isCommitted: (afterSeq: number) => Promise<boolean>, warn: Warn): Promise<void> {
    const text = await readFile(join(layout.restoring(sessionId), PLAN), "utf8").catch(nullIfMissing);
    if (text === null) return;
    const staged = new StagedRestore(layout, sessionId, JSON.parse(text) as Plan);
    if (await isCommitted(staged.#plan.afterSeq)) await staged.apply(warn);
    else await staged.discard();
  }

  /** Changes the workspace. Call it when the events are committed. Can be repeated. */
  async apply(warn: Warn): Promise<void> {
    const workspace = this.#layout.workspace(this.#sessionId);
    const attempt = (change: Promise<void>) => change.catch((error: unknown) => warn("restoring a file failed", error));
    await whenNotHeld();
    if (this.#plan.forgetsAgent) await rm(this.#layout.agentMemory(this.#sessionId), { force: true });
    // A deleted file may be in the place of a folder that is needed.
    for (const { path, hash } of this.targets) if (hash === null) await attempt(removeFile(workspace, path));
    for (const [index, { path, hash }] of this.targets.entries()) {
      if (hash !== null) await attempt(moveToWorkspace(workspace, path, join(this.#layout.restoring(this.#sessionId), String(index))));
    }
    await this.discard();
  }

  async discard(): Promise<void> {
    const folder = this.#layout.restoring(this.#sessionId);
    // Without its plan, the rest of the folder has no meaning.
    await whenNotHeld();
    await rm(join(folder, PLAN), { force: true });
    await rm(folder, { recursive: true, force: true });
  }
}

async function isInside(workspace: string, path: string): Promise<boolean> {
  try {
    await resolveInside(workspace, path);
    return true;
  } catch (error) {
    if (error instanceof GatewayError) return false;
    throw error;
  }
}

/** Deletes a file, and the folders that are empty then. Follows no link, behind which another file would be. */
async function removeFile(workspace: string, path: string): Promise<void> {
  await removeFromWorkspace(workspace, path, "file", "none");
  let parent = posix.dirname(path);
  while (parent !== "." && (await removeFromWorkspace(workspace, parent, "folder", "none"))) parent = posix.dirname(parent);
}
