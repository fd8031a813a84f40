import { isDeepStrictEqual } from "node:util";
import type { Entry } from "#concordance-client";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Project } from "../../../../generated/gateway/types.ts";
import type { Catalogues } from "../../../agents/catalogue.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Call } from "../../../core/request/call.ts";
import { checkSettingFields } from "../../../core/request/known-fields.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { checkPreconditions, created, found, isWriteConflict, retryOnConflict, versioned } from "../../../core/request/resource.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { isoTime } from "../../../core/util/text.ts";
import { type Approvers, modeChoices } from "../../../sessions/approvers.ts";
import { checkRepositoryChoice } from "../../../sessions/session-repositories.ts";
import { storeActor } from "../config-caller.ts";
import type { ConfigStore } from "../config-store.ts";
import { listRecords, type RecordPlaces, readRecord, removeRecord, writeRecord } from "../indexed-records.ts";
import { projectNamespace, projectsNamespace } from "../namespaces.ts";
import type { TenantConfiguration } from "../tenant-configuration.ts";

export interface ProjectsOperationsOptions extends Pick<ModuleContext, "now"> {
  readonly store: ConfigStore;
  readonly catalogues: Catalogues;
  readonly approvers: Pick<Approvers, "admit">;
}

/** `/api/v1/projects` */
export class ProjectsOperations implements rest.ProjectsOperations<Call> {
  readonly #options: ProjectsOperationsOptions;

  constructor(options: ProjectsOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor }: rest.ProjectsListInput, { membership }: Call) {
    const { records, nextCursor } = await listRecords(await this.#tenant(membership), projectPlaces(membership), limit, cursor);
    return { status: 200, body: { items: records.map(toProject), nextCursor } } as const;
  }

  async create({ body }: rest.ProjectsCreateInput, call: Call) {
    const { membership } = call;
    const id = await call.resourceId();
    const tenant = await this.#tenant(membership);
    const places = projectPlaces(membership);
    const at = isoTime(this.#options.now());
    const { name, description, metadata = {}, agentType, repository, source, settings } = body;
    checkSettingFields(settings);
    checkRepositoryChoice(body);
    if (agentType !== undefined) (await this.#options.catalogues.of(membership.tenantId, agentType)).check(agentType);
    await this.#admitMode(membership, settings, undefined);
    const defaults = omitUndefined({ agentType, repository, source, settings });
    const project: Project = { id, name, description, metadata, ...defaults, createdAt: at, createdBy: membership.userId, updatedAt: at };
    try {
      return created(`projects/${id}`, await writeRecord(tenant, places, id, project, 0, storeActor(membership)), project);
    } catch (error) {
      // A request with the same key has created it, before the gateway was killed.
      const existing = isWriteConflict(error) ? await readRecord(tenant, places, id) : null;
      if (existing === null) throw error;
      return created(`projects/${id}`, existing.version, toProject(existing));
    }
  }

  async read({ projectId }: rest.ProjectsReadInput, { membership }: Call) {
    return respondWith(await find(await this.#tenant(membership), projectPlaces(membership), projectId));
  }

  async update({ projectId: id, body, ...preconditions }: rest.ProjectsUpdateInput, { membership }: Call) {
    const tenant = await this.#tenant(membership);
    const places = projectPlaces(membership);
    const { name, description, metadata, agentType, repository, source, settings } = body;
    checkSettingFields(settings);
    checkRepositoryChoice(body);
    if (agentType != null) (await this.#options.catalogues.of(membership.tenantId, agentType)).check(agentType);
    const replaced = repository != null || source != null ? { repository: null, source: null } : {};
    const changes = { ...replaced, ...omitUndefined({ name, description, metadata, agentType, repository, source, settings }) };
    return retryOnConflict(async () => {
      const before = await find(tenant, places, id);
      checkPreconditions(preconditions, before.version, "project");
      if (settings !== undefined) await this.#admitMode(membership, settings ?? undefined, toProject(before).settings);
      const changed = Object.entries({ ...toProject(before), ...changes, updatedAt: isoTime(this.#options.now()) });
      const project = Object.fromEntries(changed.filter(([, value]) => value !== null));
      // The version also prevents that a project is created again that was deleted meanwhile.
      return respondWith(
        await tenant.set(places.namespaceOf(id), places.key, project, { cas: before.version, actor: storeActor(membership) }),
      );
    });
  }

  async delete({ projectId: id, ...preconditions }: rest.ProjectsDeleteInput, { membership }: Call) {
    const tenant = await this.#tenant(membership);
    const places = projectPlaces(membership);
    await retryOnConflict(async () => {
      const { version } = await find(tenant, places, id);
      checkPreconditions(preconditions, version, "project");
      await removeRecord(tenant, places, id, version, storeActor(membership));
    });
    return { status: 204 } as const;
  }

  #tenant({ tenantId }: Membership): Promise<TenantConfiguration> {
    return this.#options.store.tenant(tenantId);
  }

  /** The mode of a project holds in the sessions of others. @throws GatewayError FORBIDDEN for a change by somebody who may not approve there */
  async #admitMode({ tenantId, userId }: Call["membership"], settings: Project["settings"], before: Project["settings"]): Promise<void> {
    if (isDeepStrictEqual(modeChoices(settings), modeChoices(before))) return;
    await this.#options.approvers.admit({ tenantId, userId, creator: null, action: "choose the mode" });
  }
}

/** Returns the location of the projects of a caller's tenant. */
export function projectPlaces({ tenantId }: Membership): RecordPlaces {
  return { index: projectsNamespace(tenantId), namespaceOf: (id) => projectNamespace(tenantId, id), key: "project" };
}

/** @throws GatewayError NOT_FOUND, CONFIG_UNAVAILABLE */
async function find(tenant: TenantConfiguration, places: RecordPlaces, id: string): Promise<Entry> {
  return found(await readRecord(tenant, places, id), "project");
}

function respondWith(entry: Entry) {
  return versioned(entry.version, toProject(entry));
}

/** Only this class writes these entries, so the value is valid. */
function toProject({ value }: Entry): Project {
  return value as Project;
}
