import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { LRUCache } from "lru-cache";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile, syncDisk } from "../../core/util/durable-files.ts";
import { readIfExists, syncPath } from "../../core/util/files.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { removeHomeCaches, removeWorkspaceCache } from "../reduction/home-caches.ts";
import { SetupFiles } from "../reduction/setup-files.ts";
import type { SessionRecord } from "../session-record.ts";
import { CheckpointStore } from "./checkpoint-store.ts";
import { existingMirror } from "./session-base.ts";
import { foldersOf, listTree, planRemoval, type Removal, undoRemoval } from "./working-files.ts";

type Session = Pick<SessionRecord, "id" | "source">;

/** Content of `Layout.reduction`. It is on the disk before the first file goes, and until the last one is back. */
interface Reduction extends Removal {
  readonly checkpoint: string;
}

/** Number of sessions whose last use is remembered. */
const MAX_REMEMBERED = 10_000;

/** Reduces workspaces to what cannot be rebuilt, and restores them. Use it only on the gateway that owns the session. */
export class ReducedWorkspaces {
  readonly #layout: Layout;
  readonly #work = new SerialQueue();
  /** Stops the running reduction of a session. */
  readonly #stops = new Map<string, AbortController>();
  /** Sessions whose restoring has begun. */
  readonly #restoring = new Set<string>();
  readonly #usedAt = new LRUCache<string, number>({ max: MAX_REMEMBERED });

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Whether a workspace has nothing more to remove. Any gateway may ask. */
  isReduced(sessionId: string): boolean {
    return existsSync(this.#layout.reduction(sessionId)) && !existsSync(this.#layout.unfinishedReduction(sessionId));
  }

  /** Returns the time at which this process last needed the files of a session, in Unix milliseconds; 0 if it has not. */
  usedAt(sessionId: string): number {
    return this.#usedAt.get(sessionId) ?? 0;
  }

  /** Returns the ID of the checkpoint with the state of a reduced workspace; null for any other. */
  async checkpointOf(sessionId: string): Promise<string | null> {
    return (await this.#read(sessionId))?.checkpoint ?? null;
  }

  /**
   * Reduces a workspace that nothing uses. Whoever needs it meanwhile stops that.
   *
   * @param checkpoint ID of one with its present state
   * @returns false if it was stopped
   */
  async reduce(tenantId: string, session: Session, checkpoint: string): Promise<boolean> {
    const [{ id }, layout, stop] = [session, this.#layout, new AbortController()];
    const { signal } = stop;
    const reduce = async () => {
      await writeFile(layout.unfinishedReduction(id), "");
      const tree = await listTree((await this.#storeOf(tenantId, session)).git, checkpoint);
      const tracked = foldersOf(tree);
      await new SetupFiles(layout, id).reduce((folder) => tracked.has(folder), signal);
      await removeHomeCaches(layout.home(id), signal);
      await removeWorkspaceCache(layout.workspace(id));
      const { removal, remove } = await planRemoval(layout.workspace(id), tree, signal, layout.hasLocalFiles);
      await replaceFile(layout.reduction(id), JSON.stringify({ checkpoint, ...removal } satisfies Reduction));
      await syncPath(layout.session(id));
      await remove();
      await rm(layout.unfinishedReduction(id));
    };
    // A second record would lack the files that are gone.
    if (this.#needsRestoring(id)) return false;
    this.#stops.set(id, stop);
    try {
      await this.#work.run(id, reduce);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      this.#stops.delete(id);
    }
    return !signal.aborted;
  }

  /** Brings back the working files. Call it before every use of them. The set-up command rebuilds the rest. @throws GitError */
  async restore(tenantId: string, session: Session): Promise<void> {
    const [{ id }, layout] = [session, this.#layout];
    this.#usedAt.set(id, Date.now());
    if (!this.#needsRestoring(id)) return;
    this.#stops.get(id)?.abort();
    const restore = async () => {
      this.#restoring.add(id);
      const reduction = await this.#read(id);
      if (reduction === null) return;
      await writeFile(layout.unfinishedReduction(id), "");
      await undoRemoval(layout.workspace(id), (await this.#storeOf(tenantId, session)).git, reduction.checkpoint, reduction);
      await syncDisk(layout.workspace(id));
      for (const file of [layout.reduction(id), layout.unfinishedReduction(id)]) await rm(file);
      await syncPath(layout.session(id));
    };
    await this.#work.run(id, () => restore().finally(() => this.#restoring.delete(id)));
  }

  /** Stops a reduction. Resolves when nothing writes to the workspace any more. */
  stop(sessionId: string): Promise<void> {
    this.#stops.get(sessionId)?.abort();
    return this.#work.run(sessionId, async () => undefined);
  }

  #needsRestoring(sessionId: string): boolean {
    return this.#stops.has(sessionId) || this.#restoring.has(sessionId) || existsSync(this.#layout.reduction(sessionId));
  }

  async #storeOf(tenantId: string, session: Session): Promise<CheckpointStore> {
    return CheckpointStore.open(this.#layout.checkpoints(session.id), await existingMirror(this.#layout, tenantId, session));
  }

  async #read(sessionId: string): Promise<Reduction | null> {
    return JSON.parse((await readIfExists(this.#layout.reduction(sessionId))) ?? "null") as Reduction | null;
  }
}
