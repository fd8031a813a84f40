import { ALONE, type Gateways } from "../../util/gateways.ts";
import type { SealedRecords } from "../../util/sealed-record.ts";
import { ON_DISK, type SmallFiles } from "../../util/small-files.ts";
import type { Layout } from "../data-folder/layout.ts";
import type { ObjectStore } from "./object-store.ts";
import { PartialFiles } from "./partial-files.ts";
import { type SessionFiles, sessionsInFolder } from "./session-files.ts";
import type { UploadBytes } from "./upload-bytes.ts";

/**
 * Keeps the files of `Layout.files` for all gateways. Services work on that folder, and call the store before they read and after they
 * have written. In a bucket store the folder is a local copy. In a folder store it is the original, so there is nothing to do.
 */
export interface FileStore {
  /** Returns the objects below a folder of each tenant, such as `skills`; null in a folder store. */
  objectsIn(folder: string): ObjectStore | null;
  /** Whether this installation may sweep the store. False while the original of a copied database uses the bucket. */
  isOwner(): Promise<boolean>;
  readonly uploads: UploadBytes;
  /** Removes all that a tenant has outside of the folder. */
  removeTenant(tenantId: string): Promise<void>;
  /** Narrows the cluster to the gateways that work on the same folder as this one, such as for a lock. */
  onThisDisk(gateways: Gateways): Gateways;
  /** Narrows the cluster to the gateways that work on other folders. */
  onOtherDisks(gateways: Gateways): Gateways;
  /** The hooks of modules that one gateway runs for all, and those that each gateway runs. */
  readonly sweeps: Readonly<Record<"once" | "onEachGateway", readonly ("sweep" | "sweepFolder")[]>>;

  readonly sessions: SessionFiles;

  readonly mirrors: MirrorFiles;

  readonly keys: KeyFileStore;
}

/** The git objects that sessions borrow from mirrors. */
export interface MirrorFiles {
  /** Gives the local mirror the objects that were stored. Creates it if necessary. */
  restore(tenantId: string, name: string): Promise<void>;
  /** Stores the objects of the local mirror that are not stored yet. */
  store(tenantId: string, name: string): Promise<void>;
  /** Runs a function that writes a mirror, between `restore` and `store`, whose failures are only logged. One at a time for each mirror. */
  update(tenantId: string, name: string, write: () => Promise<void>, signal: AbortSignal): Promise<void>;
  /** Removes what is stored, but not the local mirror. */
  remove(tenantId: string, name: string): Promise<void>;
  /** Returns the default branch of a stored mirror; null if there is none, as in a folder store. */
  defaultBranch(tenantId: string, name: string): Promise<string | null>;
  /** Returns the bytes of the stored mirrors by name. */
  sizes(tenantId: string): Promise<Map<string, number>>;
  /** Removes replaced objects, and the remains of interrupted writes. */
  sweep(tenantId: string, now: number): Promise<void>;
}

/** Keys, sign-ins and the other small files that every gateway reads. Sign-ins and host grants can also be read from the disk. */
export interface KeyFileStore extends SmallFiles {
  /** Lists the encrypted files of a tenant; for an empty ID, those of no tenant. */
  readonly sealedRecords: SealedRecords;
}

const done = () => Promise.resolve();

export const FOLDER_MIRRORS: MirrorFiles = {
  restore: done,
  store: done,
  update: (_tenantId, _name, write) => write(),
  remove: done,
  defaultBranch: () => Promise.resolve(null),
  sizes: () => Promise.resolve(new Map()),
  sweep: done,
};

/** Returns the store of a gateway that is alone, or has `FILES_DIR`. */
export function folderStore(layout: Layout): FileStore {
  return {
    objectsIn: () => null,
    isOwner: async () => true,
    uploads: new PartialFiles(layout),
    removeTenant: done,
    onThisDisk: (gateways) => gateways,
    onOtherDisks: () => ALONE,
    sweeps: { once: ["sweep", "sweepFolder"], onEachGateway: [] },

    sessions: sessionsInFolder(layout),

    mirrors: FOLDER_MIRRORS,

    keys: { ...ON_DISK, sealedRecords: async () => [] },
  };
}
