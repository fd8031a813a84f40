import { randomUUID } from "node:crypto";
import { mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { syncUpTo } from "../../core/util/files.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { SkillFiles } from "./skill-files.ts";
import { packSkill } from "./skill-tasks.ts";

export interface SkillArchivesOptions extends Pick<ModuleContext, "logger"> {
  readonly layout: Layout;
  /** Returns the hashes of all skills of a tenant. */
  readonly usedHashes: (tenantId: string) => Promise<ReadonlySet<string>>;
}

/** Extension of a file that marks an archive whose skill is being changed. */
const MARK = ".changing";

/**
 * Archives of skills on the disk, by their hash. While a skill changes, its old and its new archive are marked. Afterwards, or at the next
 * start if the gateway was killed, those are removed that no skill uses.
 */
export class SkillArchives {
  readonly #options: SkillArchivesOptions;

  constructor(options: SkillArchivesOptions) {
    this.#options = options;
  }

  /**
   * Packs the files of a skill, and stores the archive while `run` records its hash. Call it for one change of a tenant at a time.
   *
   * @param earlier hash of the archive that is replaced
   */
  async add<T>(tenantId: string, { header, files }: SkillFiles, earlier: string | null, run: (hash: string) => Promise<T>): Promise<T> {
    const { layout } = this.#options;
    await mkdir(layout.incoming, { recursive: true });
    const packed = join(layout.incoming, randomUUID());
    try {
      const { hash } = await packSkill(tenantId, header.name, files, packed);
      return await this.changing(tenantId, earlier === null ? [hash] : [hash, earlier], async () => {
        await rename(packed, layout.skill(tenantId, hash));
        await syncUpTo(layout.skills(tenantId), layout.files);
        return run(hash);
      });
    } finally {
      await rm(packed, { force: true });
    }
  }

  /** Runs a change of skills, and then removes those of the given archives that no skill uses. */
  async changing<T>(tenantId: string, hashes: readonly string[], run: () => Promise<T>): Promise<T> {
    await mkdir(this.#options.layout.skills(tenantId), { recursive: true });
    for (const hash of hashes) await writeFile(this.#markOf(tenantId, hash), "");
    try {
      return await run();
    } finally {
      await this.#settle(tenantId, hashes);
    }
  }

  /** Removes the archives that killed gateways have left. */
  async sweep(tenantId: string): Promise<void> {
    const names = (await readdir(this.#options.layout.skills(tenantId)).catch(nullIfMissing)) ?? [];
    const hashes = names.filter((name) => name.endsWith(MARK)).map((name) => name.slice(0, -MARK.length));
    if (hashes.length > 0) await this.#settle(tenantId, hashes);
  }

  async #settle(tenantId: string, hashes: readonly string[]): Promise<void> {
    const { layout, usedHashes, logger } = this.#options;
    try {
      const used = await usedHashes(tenantId);
      for (const hash of hashes) {
        if (!used.has(hash)) await rm(layout.skill(tenantId, hash), { force: true });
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
