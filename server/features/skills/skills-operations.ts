import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Skill } from "../../../generated/gateway/types.ts";
import { requirePermission, type SessionFinder } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { contentDisposition } from "../../core/request/file-name.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { checkPreconditions, created, versioned } from "../../core/request/resource.ts";
import { FairQueue } from "../../core/threads/fair-queue.ts";
import { storeActor } from "../settings/config-caller.ts";
import { noProject } from "../settings/projects/project-checks.ts";
import type { Settings } from "../settings/settings-module.ts";
import { listPacked, readPacked } from "./archive.ts";
import { SKILL_FILE } from "./file-rules.ts";
import type { SkillFiles } from "./skill-files.ts";
import type { Scope } from "./skill-settings.ts";
import type { StoredSkill } from "./skill-store.ts";
import { readSkill } from "./skill-tasks.ts";
import type { SkillChange, SkillsService } from "./skills-service.ts";

export interface SkillsOperationsOptions {
  readonly skills: SkillsService;
  /** Finds the session of a scope. @throws GatewayError SESSION_NOT_FOUND */
  readonly sessions: SessionFinder<{ readonly record: { readonly projectId: string | null } }>;
  readonly settings: Pick<Settings, "hasProject">;
}

/** `/api/v1/skills` */
export class SkillsOperations implements rest.SkillsOperations<Call> {
  readonly #options: SkillsOperationsOptions;
  /** Uploads that are read. Only two are at a time, because their files are in memory. */
  readonly #reading = new FairQueue(2, 256);

  constructor(options: SkillsOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor, ...given }: rest.SkillsListInput, { membership }: Call) {
    const scope = await this.#scope(given, membership, "read");
    return { status: 200, body: await this.#options.skills.list(membership.tenantId, scope, limit, cursor) } as const;
  }

  async create({ body }: rest.SkillsCreateInput, call: Call) {
    const id = await call.resourceId();
    const { skill, version } = await this.#withUpload(call.membership.tenantId, body, (files) =>
      this.#options.skills.create(changeBy(call), call.membership.userId, id, files),
    );
    return created(`skills/${skill.id}`, version, seenFromTenant(skill));
  }

  async read({ skillId }: rest.SkillsReadInput, { membership: { tenantId } }: Call) {
    const { skills } = this.#options;
    const { skill, version } = await skills.find(tenantId, skillId);
    const archive = await skills.archiveOf(tenantId, skill);
    const [instructions] = await readPacked(archive, (path) => path === SKILL_FILE);
    const body = { ...seenFromTenant(skill), text: instructions?.content.toString() ?? "", files: await listPacked(archive) };
    return versioned(version, body);
  }

  async replace({ skillId, body, ...preconditions }: rest.SkillsReplaceInput, call: Call) {
    // Do not read an upload for nothing.
    checkPreconditions(preconditions, (await this.#options.skills.find(call.membership.tenantId, skillId)).version, "skill");
    const { skill, version } = await this.#withUpload(call.membership.tenantId, body, (files) =>
      this.#options.skills.replace(changeBy(call), skillId, files, preconditions),
    );
    return versioned(version, seenFromTenant(skill));
  }

  async delete({ skillId, ...preconditions }: rest.SkillsDeleteInput, call: Call) {
    await this.#options.skills.delete(changeBy(call), skillId, preconditions);
    return { status: 204 } as const;
  }

  async content({ skillId }: rest.SkillsContentInput, { membership: { tenantId } }: Call) {
    const { skills } = this.#options;
    const { skill } = await skills.find(tenantId, skillId);
    const archive = await skills.archiveOf(tenantId, skill);
    const headers = {
      "content-disposition": contentDisposition("attachment", `${skill.name}.zip`),
      "content-length": String((await stat(archive)).size),
    };
    return { status: 200, headers, contentType: "application/zip", body: createReadStream(archive) } as const;
  }

  enable(input: rest.SkillsEnableInput, call: Call) {
    return this.#enable(input, call, true);
  }

  disable(input: rest.SkillsDisableInput, call: Call) {
    return this.#enable(input, call, false);
  }

  reset(input: rest.SkillsResetInput, call: Call) {
    return this.#enable(input, call, null);
  }

  async #enable({ skillId, body }: rest.SkillsEnableInput, call: Call, enabled: boolean | null) {
    await this.#options.skills.find(call.membership.tenantId, skillId);
    const scope = await this.#scope(body, call.membership, "write");
    return { status: 200, body: await this.#options.skills.enable(changeBy(call), skillId, scope, enabled) } as const;
  }

  /**
   * Finds the scope that a request names.
   *
   * @throws GatewayError FORBIDDEN, SESSION_NOT_FOUND, NOT_FOUND, INVALID_MESSAGE if it names two
   */
  async #scope(
    { projectId, sessionId }: { projectId?: string; sessionId?: string },
    membership: Membership,
    access: "read" | "write",
  ): Promise<Scope> {
    const { tenantId } = membership;
    if (sessionId !== undefined) {
      if (projectId !== undefined) throw invalidField("/projectId", "must not be given together with sessionId");
      requirePermission(membership, `session:${access}`);
      const { record } = await this.#options.sessions.findFor(membership, sessionId);
      return { sessionId, ...(record.projectId === null ? {} : { projectId: record.projectId }) };
    }
    if (projectId !== undefined) {
      requirePermission(membership, `project:${access}`);
      if (!(await this.#options.settings.hasProject(tenantId, projectId))) throw noProject("");
      return { projectId };
    }
    if (access === "write") requirePermission(membership, "skill:manage", "The change affects the whole tenant. ");
    return {};
  }

  #withUpload<T>(tenantId: string, body: rest.SkillsCreateInput["body"], use: (files: SkillFiles) => Promise<T>): Promise<T> {
    return this.#reading.run(tenantId, async () => use(await readSkill(tenantId, body)));
  }
}

function changeBy({ membership }: Call): SkillChange {
  return { tenantId: membership.tenantId, actor: storeActor(membership) };
}

function seenFromTenant(skill: StoredSkill["skill"]): Skill {
  return { ...skill, enabledBy: "tenant" };
}
