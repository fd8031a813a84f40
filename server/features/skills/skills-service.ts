import type { Skill } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { checkPreconditions, found, isWriteConflict, type Preconditions, retryOnConflict } from "../../core/request/resource.ts";
import type { Queue } from "../../core/util/queues.ts";
import { isoTime } from "../../core/util/text.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import type { TenantConfiguration } from "../settings/tenant-configuration.ts";
import { SkillArchives, type SkillArchivesOptions } from "./skill-archives.ts";
import type { SkillFiles } from "./skill-files.ts";
import { changeSetting, type Scope, seenFrom } from "./skill-settings.ts";
import { type SkillRecord, SkillStore, type StoredSkill } from "./skill-store.ts";

export interface SkillsServiceOptions extends Omit<SkillArchivesOptions, "usedHashes">, Pick<ModuleContext, "now"> {
  readonly store: ConfigStore;
  /** Runs changes of a tenant one after the other: an archive must not be removed while another skill with the same files is added. */
  readonly changes: Queue;
}

/** Maker of a change. */
export interface SkillChange {
  readonly tenantId: string;
  /** See `storeActor`. */
  readonly actor: string;
}

/**
 * The skills of all tenants: their records are in the configuration store, their files on the disk. All methods throw GatewayError
 * CONFIG_UNAVAILABLE if the store is unavailable.
 */
export class SkillsService {
  readonly #options: SkillsServiceOptions;
  readonly #archives: SkillArchives;

  constructor(options: SkillsServiceOptions) {
    this.#options = options;
    const usedHashes = async (tenantId: string) => new Set((await (await this.#skills(tenantId)).all()).map(({ hash }) => hash));
    this.#archives = new SkillArchives({ ...options, usedHashes });
  }

  /** Returns a page of skills as a scope sees them. @throws GatewayError INVALID_MESSAGE for an invalid cursor */
  async list(
    tenantId: string,
    scope: Scope,
    limit: number,
    cursor: string | undefined,
  ): Promise<{ items: Skill[]; nextCursor: string | null }> {
    if (cursor === undefined && !(await this.#options.store.mayHaveEntries())) return { items: [], nextCursor: null };
    const tenant = await this.#tenant(tenantId);
    const { skills, nextCursor } = await new SkillStore(tenant, tenantId).list(limit, cursor);
    return { items: await seenFrom(tenant, tenantId, scope, skills), nextCursor };
  }

  /** @throws GatewayError NOT_FOUND */
  async find(tenantId: string, id: string): Promise<StoredSkill> {
    return found(await (await this.#skills(tenantId)).find(id), "skill");
  }

  /** Returns the path of the archive with the files of a skill. @throws GatewayError OBJECTS_UNAVAILABLE */
  archiveOf(tenantId: string, { hash }: Pick<SkillRecord, "hash">): Promise<string> {
    return this.#archives.pathOf(tenantId, hash);
  }

  /**
   * Adds a skill.
   *
   * @param id the skill with this ID is returned if a request with the same `Idempotency-Key` has added it before
   * @throws GatewayError CONFLICT if a skill has the same name
   */
  create({ tenantId, actor }: SkillChange, createdBy: string, id: string, files: SkillFiles): Promise<StoredSkill> {
    return this.#options.changes.run(tenantId, () =>
      this.#archives.add(tenantId, files, null, async (hash) => {
        const skills = await this.#skills(tenantId);
        const at = isoTime(this.#options.now());
        const skill = { id, ...files.header, size: sizeOf(files), hash, enabled: false, createdAt: at, createdBy, updatedAt: at };
        try {
          return { skill, version: await skills.create(skill, actor) };
        } catch (error) {
          const existing = isWriteConflict(error) ? await skills.find(id) : null;
          if (existing === null) throw error;
          return existing;
        }
      }),
    );
  }

  /**
   * Replaces the files of a skill.
   *
   * @throws GatewayError NOT_FOUND, CONFLICT if another skill has the new name
   */
  replace(change: SkillChange, id: string, files: SkillFiles, preconditions: Preconditions): Promise<StoredSkill> {
    const { tenantId } = change;
    return this.#options.changes.run(tenantId, async () => {
      const { skill } = await this.find(tenantId, id);
      return this.#archives.add(tenantId, files, skill.hash, (hash) =>
        this.#update(change, id, { ...files.header, size: sizeOf(files), hash }, preconditions),
      );
    });
  }

  /** Deletes a skill. @throws GatewayError NOT_FOUND */
  delete({ tenantId, actor }: SkillChange, id: string, preconditions: Preconditions): Promise<void> {
    return this.#options.changes.run(tenantId, async () => {
      const skills = await this.#skills(tenantId);
      const { skill } = await this.find(tenantId, id);
      await this.#archives.changing(tenantId, [skill.hash], () =>
        retryOnConflict(async () => {
          const current = await this.find(tenantId, id);
          checkPreconditions(preconditions, current.version, "skill");
          await skills.delete(current, actor);
        }),
      );
    });
  }

  /**
   * Enables or disables a skill for a scope.
   *
   * @param enabled null removes the setting of the scope
   * @returns the skill as the scope sees it then
   * @throws GatewayError NOT_FOUND if the skill or project does not exist
   */
  async enable(change: SkillChange, id: string, scope: Scope, enabled: boolean | null): Promise<Skill> {
    const { tenantId, actor } = change;
    const tenant = await this.#tenant(tenantId);
    let { skill } = await this.find(tenantId, id);
    if (scope.sessionId === undefined && scope.projectId === undefined) {
      ({ skill } = await this.#update(change, id, { enabled: enabled === true }));
    } else {
      await changeSetting(tenant, tenantId, scope, id, enabled, actor);
    }
    const [seen] = await seenFrom(tenant, tenantId, scope, [skill]);
    if (seen === undefined) throw new Error("A skill is seen from every scope.");
    return seen;
  }

  /** Returns the skills that are enabled in a scope. Does not need the configuration store if the folder shows that there are none. */
  async enabledIn(tenantId: string, scope: Scope): Promise<readonly SkillRecord[]> {
    if (await this.#archives.isKnownEmpty(tenantId)) return [];
    const tenant = await this.#tenant(tenantId);
    const skills = await new SkillStore(tenant, tenantId).all();
    return (await seenFrom(tenant, tenantId, scope, skills)).filter(({ enabled }) => enabled);
  }

  /** Removes files of skills that killed gateways have left. Logs failures. */
  async sweepAll(tenantIds: readonly string[]): Promise<void> {
    for (const tenantId of tenantIds) {
      await this.#options.changes.run(tenantId, () => this.#archives.sweep(tenantId)).catch(this.#warning(tenantId));
    }
  }

  /** See `SkillArchives.sweepCopies`. Logs failures. */
  async sweepCopies(tenantIds: readonly string[]): Promise<void> {
    for (const tenantId of tenantIds) await this.#archives.sweepCopies(tenantId).catch(this.#warning(tenantId));
  }

  #warning(tenantId: string): (error: unknown) => void {
    return (error) => this.#options.logger.warn({ tenantId, error }, "failed to remove unused archives of skills");
  }

  async #update(
    { tenantId, actor }: SkillChange,
    id: string,
    changes: Partial<SkillRecord>,
    preconditions: Preconditions = {},
  ): Promise<StoredSkill> {
    const skills = await this.#skills(tenantId);
    return retryOnConflict(async () => {
      const current = await this.find(tenantId, id);
      checkPreconditions(preconditions, current.version, "skill");
      const { warnings: _, ...withoutWarnings } = current.skill;
      // Warnings belong to the files.
      const skill = {
        ...(changes.hash === undefined ? current.skill : withoutWarnings),
        ...changes,
        updatedAt: isoTime(this.#options.now()),
      };
      return { skill, version: await skills.replace(current, skill, actor) };
    });
  }

  #tenant(tenantId: string): Promise<TenantConfiguration> {
    return this.#options.store.tenant(tenantId);
  }

  async #skills(tenantId: string): Promise<SkillStore> {
    return new SkillStore(await this.#tenant(tenantId), tenantId);
  }
}

function sizeOf({ files }: SkillFiles): number {
  return files.reduce((total, { content }) => total + content.length, 0);
}
