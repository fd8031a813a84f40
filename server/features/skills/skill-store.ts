import type { Entry } from "#concordance-client";
import type { Skill } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { skillNamespace, skillsNamespace } from "../settings/namespaces.ts";
import type { TenantConfiguration } from "../settings/tenant-configuration.ts";

/** A skill as it is stored. `enabled` is the setting of the tenant. */
export type SkillRecord = Omit<Skill, "enabledBy">;

/** A stored skill and the version of its entry. */
export interface StoredSkill {
  readonly skill: SkillRecord;
  readonly version: number;
}

/** Key of a skill in its namespace. */
const KEY = "skill";
/** Number of records that are read at once; they must fit into one response of the store. */
const READ_TOGETHER = 64;

/**
 * The skills of a tenant in the configuration store. Each is an entry in its own namespace. An index by name keeps names unique. All
 * methods throw GatewayError CONFIG_UNAVAILABLE if the store is unavailable.
 */
export class SkillStore {
  readonly #tenant: TenantConfiguration;
  readonly #tenantId: string;

  constructor(tenant: TenantConfiguration, tenantId: string) {
    this.#tenant = tenant;
    this.#tenantId = tenantId;
  }

  /** Returns a page of skills, sorted by name. @throws GatewayError INVALID_MESSAGE for an invalid cursor */
  async list(limit?: number, cursor?: string): Promise<{ skills: SkillRecord[]; nextCursor: string | null }> {
    const { items, nextCursor } = await this.#tenant.list(this.#index, { limit, cursor });
    const addresses = items.map(({ value: id }) => this.#address(id as string));
    const skills: SkillRecord[] = [];
    for (let from = 0; from < addresses.length; from += READ_TOGETHER) {
      const entries = await this.#tenant.readNow(addresses.slice(from, from + READ_TOGETHER));
      // Omit skills that were deleted since the index was read.
      skills.push(...entries.flatMap((entry) => (entry === null ? [] : [stored(entry).skill])));
    }
    return { skills, nextCursor };
  }

  /** Returns all skills, sorted by name. */
  async all(): Promise<SkillRecord[]> {
    const found: SkillRecord[] = [];
    let cursor: string | undefined;
    do {
      const { skills, nextCursor } = await this.list(undefined, cursor);
      found.push(...skills);
      cursor = nextCursor ?? undefined;
    } while (cursor !== undefined);
    return found;
  }

  async find(id: string): Promise<StoredSkill | null> {
    const [entry = null] = await this.#tenant.readNow([this.#address(id)]);
    return entry === null ? null : stored(entry);
  }

  /** Stores a new skill. @throws GatewayError VERSION_CONFLICT if its ID exists, CONFLICT if its name does */
  async create(skill: SkillRecord, actor: string): Promise<number> {
    const record = { op: "set", ...this.#address(skill.id), value: skill, cas: 0 } as const;
    const name = { op: "set", namespace: this.#index, key: skill.name, value: skill.id, cas: 0 } as const;
    const { results } = await this.#tenant.batch([record, name], actor).catch((error: unknown) => taken(error, skill));
    return results[0]?.version ?? 0;
  }

  /** Replaces a skill. @throws GatewayError VERSION_CONFLICT if it has changed, CONFLICT if another skill has the new name */
  async replace({ skill: before, version }: StoredSkill, skill: SkillRecord, actor: string): Promise<number> {
    const record = { op: "set", ...this.#address(skill.id), value: skill, cas: version } as const;
    const renaming = [
      { op: "set", namespace: this.#index, key: skill.name, value: skill.id, cas: 0 },
      { op: "delete", namespace: this.#index, key: before.name },
    ] as const;
    const steps = before.name === skill.name ? [record] : [record, ...renaming];
    const { results } = await this.#tenant.batch(steps, actor).catch((error: unknown) => taken(error, skill));
    return results[0]?.version ?? 0;
  }

  /** Deletes a skill. @throws GatewayError VERSION_CONFLICT if it has changed */
  async delete({ skill: { id, name }, version }: StoredSkill, actor: string): Promise<void> {
    const record = { op: "delete", ...this.#address(id), cas: version } as const;
    await this.#tenant.batch([record, { op: "delete", namespace: this.#index, key: name }], actor);
  }

  get #index(): string {
    return skillsNamespace(this.#tenantId);
  }

  #address(id: string) {
    return { namespace: skillNamespace(this.#tenantId, id), key: KEY };
  }
}

/** Only this class writes these entries, so the value is valid. */
function stored({ value, version }: Entry): StoredSkill {
  return { skill: value as SkillRecord, version };
}

/** Converts a conflict in the index, which is the second operation of a change. */
function taken(error: unknown, { name }: SkillRecord): never {
  if (error instanceof GatewayError && error.code === "VERSION_CONFLICT" && error.data.operation === 1) {
    throw new GatewayError("CONFLICT", `The tenant has a skill with the name "${name}". Replace its files, or rename one of the two.`);
  }
  throw error;
}
