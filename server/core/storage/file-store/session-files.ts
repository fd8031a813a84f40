import type { FilesLost } from "../../../../generated/gateway/types.ts";
import type { Layout } from "../data-folder/layout.ts";

/** The state of a loaded session. */
export interface FileActivity {
  /** The work that may be changing its files: `other` is a terminal, a command or a person's change. */
  readonly writer: "turn" | "other" | null;
  /** Whether the agent has finished, and only the last event of its turn is missing. */
  readonly isEndingTurn?: boolean;
  /** A part of a clone is not worth storing. */
  readonly isCloning?: boolean;
  /** Sequence number of its last event. */
  readonly seq: number;
}

/** The reason for a store: a person's change, the end of a turn, or a new status, which changes no working file by itself. */
export type FileCause = "person" | "turn" | "status";

export type FileLoss = Pick<FilesLost, "afterSeq" | "storedAt">;

/** Continues a session with its folder. @param isLate whether the session was loaded without it */
export type RestoreListener = (loss: FileLoss | null, isLate: boolean) => Promise<void>;

/**
 * The folders of sessions. Methods that need the bucket throw GatewayError OBJECTS_UNAVAILABLE. Those without a tenant do nothing for a
 * session that is not open. Null stands for a promise that would resolve at once.
 */
export interface SessionFiles {
  /** Takes charge of the folder of a session that this gateway has claimed. Once restored, it is stored at intervals until `release`. */
  open(tenantId: string, sessionId: string, isNew: boolean): void;
  /** Whether a session is open, but not restored. */
  isMissing(sessionId: string): boolean;
  /** Brings the local folder up to date. Call it before every use of the folder. */
  restore(sessionId: string): Promise<void> | null;
  /** Calls a function when the folder is restored, and waits for it if that is now. It has to report a loss durably. */
  afterRestore(sessionId: string, listener: RestoreListener): Promise<void>;
  follow(sessionId: string, activity: () => FileActivity): void;
  /** Records that the loss of this disk would lose something from now on, until the folder is stored at rest. Never rejects. */
  expectChanges(sessionId: string): Promise<void> | null;
  /** Stores the folder soon; in a turn, only for a person. */
  touch(sessionId: string, cause?: FileCause): void;
  /** Stores the changes now. A session that is not open must be new, and have no owner. */
  store(tenantId: string, sessionId: string): Promise<void>;
  /** Stores the folder for the next owner, or removes it. It stays open if that fails. */
  release(tenantId: string, sessionId: string, isDeleted: () => Promise<boolean>): Promise<void>;
  /** Returns the sessions whose last store has failed. */
  failing(): string[];
  /**
   * Calls a function with a layout in which it can read the folder of a session that any gateway may own.
   *
   * @param only the files and folders that it needs, relative to that folder
   */
  read<T>(tenantId: string, sessionId: string, use: (layout: Layout) => Promise<T>, only?: readonly string[]): Promise<T>;
  /** Returns the bytes in the bucket, by session; null in a folder store. */
  sizes(tenantId: string): Promise<Map<string, number> | null>;
  /** Removes a session from the bucket, and its copy from this disk. */
  remove(tenantId: string, sessionId: string): Promise<void>;
  removeCopy(sessionId: string): Promise<void>;
  removeCopiesOf(tenantId: string): Promise<void>;
  /** Removes unused objects, outdated copies, and stored copies that were last used before a time, in Unix milliseconds. */
  tidy(unusedSince: number): Promise<void>;
  /** Stores and leaves all open folders. Never rejects. */
  storeAll(): Promise<void>;
  close(): void;
}

/** Returns the part of a folder store, whose folders are the originals. */
export function sessionsInFolder(layout: Layout): SessionFiles {
  const [done, nothing] = [() => Promise.resolve(), () => null];
  return {
    ...{ open: nothing, restore: nothing, follow: nothing, expectChanges: nothing, touch: nothing, store: done, close: nothing },
    ...{ afterRestore: done, release: done, remove: done, removeCopy: done, removeCopiesOf: done, tidy: done, storeAll: done },
    isMissing: () => false,
    failing: () => [],
    read: (_tenantId, _sessionId, use) => use(layout),
    sizes: async () => null,
  };
}
