import { hash, randomUUID } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { devNull } from "node:os";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { ObjectStore } from "../../../core/storage/file-store/object-store.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { ON_DISK } from "../../../core/util/small-files.ts";

/** Time without a renewal of its mark after which an owner counts as gone, in ms. Each daily sweep renews it. */
const OWNER_GONE_MS = 7 * 24 * 60 * 60 * 1000;
/** Time for which a decision is reused, in ms. */
const DECIDED_MS = 60 * 60 * 1000;
/** Folder of the marks, below `NO_TENANT`. */
export const OWNER_MARKS = "id";
/** No tenant can have this name. */
const NO_TENANT = ".owner";
const RESTORED = "restored ";

/** An installation that uses a bucket. */
export interface BucketUser {
  /** Name of its mark. */
  readonly id: string;
  /** Whether an owner may exist that writes no mark, as versions up to 0.4.0 do. */
  readonly suspectsOwner: boolean;
}

/** Gives a restored folder an ID, unless it has one from before the restore. */
export async function identifyRestoredFolder({ folderId }: Layout): Promise<void> {
  if ((await readIfExists(folderId)) === null) await ON_DISK.create(folderId, RESTORED + randomUUID());
}

/** Identifies a data folder. The inode is part of the ID, so that a copy by `cp` or `rsync` has another one. */
export async function folderUser({ folderId }: Layout, now: number, isBucketEmpty: () => Promise<boolean>): Promise<BucketUser> {
  if ((await readIfExists(folderId)) === null) await ON_DISK.create(folderId, randomUUID());
  const [text, { ino, mtimeMs }] = await Promise.all([readFile(folderId, "utf8"), stat(folderId)]);
  const isJustRestored = text.startsWith(RESTORED) && now - mtimeMs < OWNER_GONE_MS;
  return { id: hash("sha256", `${text} ${ino}`), suspectsOwner: isJustRestored && !(await isBucketEmpty()) };
}

export interface BucketOwnerOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly marks: ObjectStore;
  readonly identify: () => Promise<BucketUser>;
}

/**
 * Decides whether this installation may delete objects below its prefix of a bucket. A copy has records of the same objects as its original,
 * so only one of them may. The first one marks the prefix, and owns it until it stops renewing the mark.
 */
export class BucketOwner {
  readonly #options: BucketOwnerOptions;
  #decision: { readonly at: number; readonly isOwner: Promise<boolean> } | undefined;

  constructor(options: BucketOwnerOptions) {
    this.#options = options;
  }

  /** Takes or renews the ownership if possible. @throws GatewayError OBJECTS_UNAVAILABLE */
  isOwner(): Promise<boolean> {
    const { now, logger } = this.#options;
    if (this.#decision !== undefined && now() - this.#decision.at < DECIDED_MS) return this.#decision.isOwner;
    const isOwner = this.#claim();
    this.#decision = { at: now(), isOwner };
    isOwner.then(
      (owns) => owns || logger.warn({}, "another installation owns the prefix of OBJECTS_URL"),
      () => (this.#decision = undefined),
    );
    return isOwner;
  }

  async #claim(): Promise<boolean> {
    const { marks, identify, now } = this.#options;
    const { id, suspectsOwner } = await identify();
    const read = () => Array.fromAsync(marks.list(NO_TENANT));
    const found = await read();
    if (found.length === 0 && suspectsOwner) return false;
    const others = found.filter((mark) => mark.hash !== id);
    if (others.every(({ storedAt }) => now() - storedAt >= OWNER_GONE_MS)) {
      await marks.put(NO_TENANT, id, devNull);
      for (const gone of others) await marks.remove(NO_TENANT, gone.hash);
      if ((await read()).every((mark) => mark.hash === id)) return true;
    } else if (others.length === found.length) return false;
    // Two installations have marked the prefix at the same moment. Each one that notices this removes its mark.
    await marks.remove(NO_TENANT, id);
    return false;
  }
}
