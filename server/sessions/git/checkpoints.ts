import type { SkippedPath } from "../../../generated/gateway/types.ts";
import type { SessionRecord } from "../session-record.ts";
import type { SessionRuntime } from "../session-runtime.ts";
import type { Git } from "./git.ts";

/* SEAM: the signatures are final; the lead lands the bodies. */

/** State of a workspace's repository. In the store it is a commit of the working tree, whose parents are HEAD and a commit of the index. */
export interface Checkpoint {
  readonly id: string;
  /** Tree of the working files. */
  readonly tree: string;
  /** Tree of the index. */
  readonly index: string;
  /** Null if the branch has no commit yet. */
  readonly head: string | null;
  /** Null if HEAD is detached. */
  readonly branch: string | null;
  readonly skipped: readonly SkippedPath[];
}

/** A bare repository with the checkpoints of a session, as `refs/checkpoints/ID`. It borrows from the mirror, if there is one. */
export interface CheckpointStore {
  readonly path: string;
  /** Git on the store, outside of any sandbox. */
  readonly git: Git;
  /** Returns null if the store has no such checkpoint. */
  read(id: string): Promise<Checkpoint | null>;
  /** Adds a pack after checking it strictly, and keeps these checkpoints durably. @throws GitError */
  receive(pack: AsyncIterable<Uint8Array>, checkpoints: readonly string[], signal?: AbortSignal): Promise<void>;
}

export class Checkpoints {
  /** Returns the store of a session, which it creates if necessary. */
  async storeOf(_tenantId: string, _record: SessionRecord): Promise<CheckpointStore> {
    throw new Error("SEAM");
  }

  /**
   * Takes a checkpoint outside of the start and end of a turn. Appends `checkpoint.created` unless it equals the newest one.
   *
   * @returns null if the workspace is no repository
   * @throws GitError
   */
  async take(_tenantId: string, _session: SessionRuntime, _signal?: AbortSignal): Promise<Checkpoint | null> {
    throw new Error("SEAM");
  }

  /**
   * Gives the workspace the files, index, HEAD and branch of a checkpoint of its store. Deletes the files that git does not ignore and the
   * checkpoint lacks, and ends a merge or rebase. Creates the repository if it is missing or damaged. Appends no event. Nothing else may
   * write the workspace meanwhile.
   *
   * @throws GitError
   */
  async restore(_tenantId: string, _record: SessionRecord, _id: string, _signal?: AbortSignal): Promise<void> {
    throw new Error("SEAM");
  }
}
