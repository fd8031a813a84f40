import type { FileMode } from "../../../../generated/gateway/types.ts";
import type { StoredObjects, Version, VersionBlobs } from "./version-blobs.ts";

/** A file or symlink in the tree of a checkpoint. */
export interface TreeFile {
  /** ID of its git object. */
  readonly object: string;
  readonly mode: FileMode;
}

/** A path whose file differs between two trees. */
export interface TreeDifference {
  readonly before: TreeFile | undefined;
  readonly after: TreeFile | undefined;
  /** Whether the content comes from another file of the earlier tree. */
  readonly isMoved: boolean;
}

/** State of a workspace as a checkpoint has found it. */
export interface CheckpointReading {
  readonly tree: string;
  /** Files and folders that the tree does not describe, other than submodules. A folder may end with a slash. */
  readonly outside: readonly string[];
  /** Files of the tree that may have changed in a way that it does not show, such as in their line endings. */
  readonly touched: readonly string[];
}

/** Access to the files in the checkpoints of a session. Omits paths that are not UTF-8, which have no versions. */
export interface CheckpointSource extends StoredObjects {
  differences(before: string, after: string): Promise<Map<string, TreeDifference>>;
  /** Returns the files of a tree with the size of their objects: all, or at least those at the given paths. */
  files(tree: string, paths?: readonly string[]): Promise<Map<string, TreeFile & { readonly size: number }>>;
  submodules(tree: string): Promise<readonly string[]>;
  /** Returns the versions that files of a tree have when they are checked out, and makes their content available in `blobs`. */
  versions(tree: string, files: ReadonlyMap<string, TreeFile>, workspace: string, blobs: VersionBlobs): Promise<Map<string, Version>>;
  /** Adds a content that the next checkpoint will probably contain, and returns the ID of its object. */
  add(bytes: Buffer): Promise<string>;
}
