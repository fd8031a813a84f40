import type { FilesLost } from "../../../../generated/gateway/types.ts";
import type { Layout } from "../data-folder/layout.ts";

/** The state of a loaded session. */
export interface FileActivity {
  /** The work that may be changing its files: `other` is a terminal, a command or a person's change. */
  readonly writer: "turn" | "other" | null;
  /** A part of a clone is not worth storing. */
  readonly isCloning?: boolean;
  /** Sequence number of its last event. */
  readonly seq: number;
}

/**
 * Receives whether changes of a session are only on this disk, and resolves when its log says so. Never rejects.
 *
 * @param isAwaited whether an acknowledgement follows, which needs the warning even if there was one before
 */
export type UnstoredListener = (isUnstored: boolean, isAwaited: boolean) => Promise<void>;

export type FileLoss = Pick<FilesLost, "afterSeq" | "storedAt">;

/** Continues a session with its folder. @param isLate whether the session was loaded without it */
export type RestoreListener = (loss: FileLoss | null, isLate: boolean) => Promise<void>;

/**
 * The folders of sessions. Methods that need the bucket throw GatewayError OBJECTS_UNAVAILABLE. Those without a tenant do nothing for a
 * session that is not open. Null stands for a promise that would resolve at once.
 */
export interface SessionFiles {
  /** Number of sessions whose folders one `read` provides. */
  readonly maxPerRead: number;
  /** Whether only the changed parts of files are stored, which compression would prevent. */
  readonly deduplicates: boolean;
  /** Whether a gateway that holds a session for a worker can take its checkpoints. */
  readonly checkpointsWhileHeld: boolean;
  /** Takes charge of the folder of a session that this gateway has claimed. Once restored, it is stored at intervals until `release`. */
  open(tenantId: string, sessionId: string, isNew: boolean): void;
  /** Whether a session is open, but not restored. */
  isMissing(sessionId: string): boolean;
  /** Whether a session works on the folder that this disk has. */
  usesThisDisk(sessionId: string): boolean;
  /** Returns those of some sessions that can take space on this disk. */
  withLocalFolder<Session extends { readonly id: string }>(sessions: readonly Session[]): Promise<readonly Session[]>;
  /** Brings the local folder up to date. Call it before every use of the folder. */
  restore(sessionId: string): Promise<void> | null;
  /** Calls a function when the folder is restored, and waits for it if that is now. It has to report a loss durably. */
  afterRestore(sessionId: string, listener: RestoreListener): Promise<void>;
  follow(sessionId: string, activity: () => FileActivity, onUnstored: UnstoredListener): void;
  /** Records that the loss of this disk would lose something from now on, until the folder is stored at rest. Never rejects. */
  expectChanges(sessionId: string): Promise<void> | null;
  /** Stores the folder soon, but not in a turn. @param cause a new status changes no working file by itself */
  touch(sessionId: string, cause?: "status"): void;
  /**
   * Call it before a change is acknowledged. Resolves when the bucket has the change, or when the session has warned that it does not: after
   * a failure, a time limit, or `stop`. Never rejects.
   */
  storeOrWarn(sessionId: string, stop?: AbortSignal): Promise<void> | null;
  /** Calls `storeOrWarn` for all open sessions that may have changes. */
  storeAllOrWarn(): Promise<void>;
  /** Stores the changes now. A session that is not open must be new, and have no owner. */
  store(tenantId: string, sessionId: string): Promise<void>;
  /** Calls a function that makes an owner store its changes. Returns null instead if `read` finds them without that. */
  flush<T>(storeOnOwner: () => Promise<T>): Promise<T> | null;
  /** Returns whether a warning of `storeOrWarn` still applies. A store that never warns does not read the log. */
  hasWarned(readLog: () => Promise<boolean>): Promise<boolean>;
  /** Stores the folder for the next owner, or removes it. It stays open if that fails. */
  release(tenantId: string, sessionId: string, isDeleted: () => Promise<boolean>): Promise<void>;
  /** Returns the sessions whose last store has failed, or is overdue. */
  failing(): string[];
  /** Like `failing`, but with all sessions that may have changes which the bucket lacks. Also works after `close`. */
  unstored(): string[];
  /**
   * Calls a function with a layout in which it can read the folder of a session that any gateway may own.
   *
   * @param only the files and folders that it needs, relative to that folder
   */
  read<T>(tenantId: string, sessionId: string, use: (layout: Layout) => Promise<T>, only?: readonly string[]): Promise<T>;
  /** Returns the bytes that some sessions take outside of their folders. A store that has only the folders lists none. */
  sizes(tenantId: string, sessions: readonly { readonly id: string }[]): Promise<{ id: string; totalBytes: number }[]>;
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
    ...{
      storeOrWarn: nothing,
      storeAllOrWarn: done,
      release: done,
      remove: done,
      removeCopy: done,
      removeCopiesOf: done,
      tidy: done,
      storeAll: done,
    },
    afterRestore: (_sessionId, listener) => listener(null, false),
    maxPerRead: Number.POSITIVE_INFINITY,
    deduplicates: false,
    checkpointsWhileHeld: true,
    isMissing: () => false,
    usesThisDisk: () => true,
    withLocalFolder: async (sessions) => sessions,
    flush: nothing,
    hasWarned: async () => false,
    failing: () => [],
    unstored: () => [],
    read: (_tenantId, _sessionId, use) => use(layout),
    sizes: async () => [],
  };
}
