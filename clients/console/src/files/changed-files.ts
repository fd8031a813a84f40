import type { ChangedFile, SessionView, TurnView } from "#sdk/view";
import { changeOf } from "#sdk/view";

/** The change of a file between two of its versions. */
export interface FileChange {
  readonly path: string;
  /** Earlier path, if the file was renamed. The version `from` belongs to it. */
  readonly oldPath?: string;
  /** Null if the file did not exist before, or had no version. */
  readonly from: number | null;
  /** Present if the file may have existed without a version. */
  readonly isEarlierUnknown?: true;
  /** Null if the file was deleted. */
  readonly to: number | null;
  /** Size of the latest version in bytes; 0 if the file was deleted. */
  readonly size: number;
}

/** Returns what a session, or its last turn that changed files, made of its files. Pure. */
export function fileChanges({ files, turns }: SessionView, ofLastTurn: boolean): FileChange[] {
  const changed = ofLastTurn ? (lastChanged(turns)?.files ?? []) : files;
  const renamed = renamedFiles(changed);
  const oldPaths = new Set([...renamed.values()].map(({ path }) => path));
  return changed.flatMap((file): FileChange[] => {
    const { path, last } = file;
    const change = changeOf(file);
    if (change === null || oldPaths.has(path)) return [];
    const old = renamed.get(path);
    const to = change === "deleted" ? null : last.iteration;
    if (old !== undefined) return [{ path, oldPath: old.path, from: old.last.iteration, to, size: last.size }];
    if (change !== "created" && file.first.change === "created") {
      return [{ path, from: to === null ? last.iteration : null, to, size: last.size, isEarlierUnknown: true }];
    }
    return [{ path, from: before(file), to, size: last.size }];
  });
}

/** Returns the last turn that changed files. Pure. */
export function lastChanged(turns: readonly TurnView[]): TurnView | undefined {
  return turns.findLast(({ files }) => files.length > 0);
}

/** Returns the deleted files by the paths of new files that began with the same content. */
function renamedFiles(files: readonly ChangedFile[]): Map<string, ChangedFile> {
  const deleted = new Map(files.filter((file) => changeOf(file) === "deleted").map((file) => [file.last.hash, file]));
  const renamed = new Map<string, ChangedFile>();
  for (const file of files) {
    const old = changeOf(file) === "created" && file.first.size > 0 ? deleted.get(file.first.hash) : undefined;
    if (old === undefined) continue;
    renamed.set(file.path, old);
    // A second copy is a new file.
    deleted.delete(old.last.hash);
  }
  return renamed;
}

/** Returns the version before the first change. A deletion adds no version. */
function before({ first: { change, iteration } }: ChangedFile): number | null {
  if (change === "created") return null;
  return change === "deleted" ? iteration : iteration - 1 || null;
}
