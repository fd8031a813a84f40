import { existsSync, rmSync } from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../core/storage/data-folder/temporary-path.ts";
import type { FileStore } from "../../core/storage/file-store/file-store.ts";
import type { ObjectStore } from "../../core/storage/file-store/object-store.ts";
import { namesIn, syncPath, syncUpTo } from "../../core/util/files.ts";
import { isMissing } from "../../files/workspace/direct-call.ts";
import type { SkillFiles } from "./skill-files.ts";
import { packSkill } from "./skill-tasks.ts";

export interface SkillArchivesOptions extends Pick<ModuleContext, "gateways" | "logger"> {
  readonly layout: Layout;
  readonly files: Pick<FileStore, "objectsIn">;
  /** Returns the hashes of all skills of a tenant. */
  readonly usedHashes: (tenantId: string) => Promise<ReadonlySet<string>>;
}

/** Extension of a file that marks an archive whose skill is being changed. */
const MARK = ".changing";
/** Folder of the archives in a bucket. */
export const ARCHIVES = "skills";
/** Topic of the notification that an archive has left the bucket. */
const REMOVED = "skills.removed";

/**
 * Archives of skills on the disk, by their hash. While a skill changes, its old and its new archive are marked. Afterwards, or at the next
 * start if the gateway was killed, those are removed that no skill uses. If a bucket has archives and marks, the disk has copies.
 */
export class SkillArchives {
  readonly #options: SkillArchivesOptions;
  readonly #stored: ObjectStore | null;
  readonly #marks: ObjectStore | null;

  constructor(options: SkillArchivesOptions) {
    this.#options = options;
    this.#stored = options.files.objectsIn(ARCHIVES);
    this.#marks = options.files.objectsIn("skill-marks");
    options.gateways.subscribe(REMOVED, ([tenantId, hash]: [string, string]) => this.#removeCopy(tenantId, hash));
  }

  /** Whether the disk shows that a tenant has no archives. */
  async isKnownEmpty(tenantId: string): Promise<boolean> {
    const { layout } = this.#options;
    return this.#stored === null && isMissing(layout.hasLocalFiles, layout.skills(tenantId));
  }

  /** Returns the path of an archive, after fetching it if necessary. @throws GatewayError OBJECTS_UNAVAILABLE */
  async pathOf(tenantId: string, hash: string): Promise<string> {
    const [{ layout }, stored] = [this.#options, this.#stored];
    const path = layout.skill(tenantId, hash);
    if (stored === null || existsSync(path)) return path;
    await withTemporaryPath(layout, async (fetched) => {
      if (!(await stored.copyTo(tenantId, hash, fetched))) return;
      await syncPath(fetched);
      await mkdir(layout.skills(tenantId), { recursive: true });
      await rename(fetched, path);
    });
    return path;
  }

  /**
   * Packs the files of a skill, and stores the archive while `run` records its hash. Call it for one change of a tenant at a time.
   *
   * @param earlier hash of the archive that is replaced
   */
  async add<T>(tenantId: string, { header, files }: SkillFiles, earlier: string | null, run: (hash: string) => Promise<T>): Promise<T> {
    const { layout } = this.#options;
    return withTemporaryPath(layout, async (packed) => {
      const { hash } = await packSkill(tenantId, header.name, files, packed);
      return this.changing(tenantId, earlier === null ? [hash] : [hash, earlier], async () => {
        await this.#stored?.put(tenantId, hash, packed);
        await rename(packed, layout.skill(tenantId, hash));
        await syncUpTo(layout.skills(tenantId), layout.files);
        return run(hash);
      });
    });
  }

  /** Runs a change of skills, and then removes those of the given archives that no skill uses. */
  async changing<T>(tenantId: string, hashes: readonly string[], run: () => Promise<T>): Promise<T> {
    await mkdir(this.#options.layout.skills(tenantId), { recursive: true });
    for (const hash of hashes) {
      await writeFile(this.#markOf(tenantId, hash), "");
      await this.#marks?.put(tenantId, hash, this.#markOf(tenantId, hash));
    }
    try {
      return await run();
    } finally {
      await this.#settle(tenantId, hashes);
    }
  }

  /** Removes the archives that killed gateways have left. */
  async sweep(tenantId: string): Promise<void> {
    const hashes =
      this.#marks === null ? await this.#local(tenantId, MARK) : await Array.fromAsync(this.#marks.list(tenantId), ({ hash }) => hash);
    if (hashes.length > 0) await this.#settle(tenantId, hashes);
  }

  /** Removes the copies of archives that left the bucket while this gateway did not run. */
  async sweepCopies(tenantId: string): Promise<void> {
    const copies = this.#stored === null ? [] : await this.#local(tenantId, ".zip");
    if (copies.length === 0) return;
    for (const hash of new Set(copies).difference(await this.#options.usedHashes(tenantId))) this.#removeCopy(tenantId, hash);
  }

  /** Synchronous, so that it cannot overtake a later request for the same archive. */
  #removeCopy(tenantId: string, hash: string): void {
    try {
      rmSync(this.#options.layout.skill(tenantId, hash), { force: true });
    } catch (error) {
      this.#options.logger.warn({ tenantId, error }, "failed to remove unused archives of skills");
    }
  }

  /** Returns the hashes of the files with an extension. */
  async #local(tenantId: string, extension: string): Promise<string[]> {
    const names = await namesIn(this.#options.layout.skills(tenantId));
    return names.filter((name) => name.endsWith(extension)).map((name) => basename(name, extension));
  }

  async #remove(tenantId: string, hash: string): Promise<void> {
    await rm(this.#options.layout.skill(tenantId, hash), { force: true });
    if (this.#stored === null) return;
    await this.#stored.remove(tenantId, hash);
    await this.#stored.removeUnfinished(tenantId, Number.POSITIVE_INFINITY);
    await this.#options.gateways.publish(REMOVED, [tenantId, hash]);
  }

  async #settle(tenantId: string, hashes: readonly string[]): Promise<void> {
    const { usedHashes, logger } = this.#options;
    try {
      const used = await usedHashes(tenantId);
      for (const hash of hashes) {
        if (!used.has(hash)) await this.#remove(tenantId, hash);
        await this.#marks?.remove(tenantId, hash);
        await rm(this.#markOf(tenantId, hash), { force: true });
      }
    } catch (error) {
      // The marks stay for the next sweep.
      logger.warn({ tenantId, error }, "failed to remove unused archives of skills");
    }
  }

  #markOf(tenantId: string, hash: string): string {
    return join(this.#options.layout.skills(tenantId), `${hash}${MARK}`);
  }
}
