import { isDeepStrictEqual } from "node:util";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Project } from "../../../../generated/gateway/types.ts";
import type { Catalogues } from "../../../agents/catalogue.ts";
import { checkUnused } from "../../../core/modules/dependents.ts";
import type { Dependent, ModuleContext } from "../../../core/modules/module.ts";
import type { Call } from "../../../core/request/call.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { checkPreconditions, created, found, isWriteConflict, retryOnConflict, versioned } from "../../../core/request/resource.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { isoTime } from "../../../core/util/text.ts";
import { type Approvers, modeChoices } from "../../../sessions/approvers.ts";
import { chosenSource } from "../../../sessions/session-repositories.ts";
import { storeActor } from "../config-caller.ts";
import type { ConfigStore } from "../config-store.ts";
import { allRecords, listRecords, type RecordPlaces, readRecord, removeRecord, writeRecord } from "../indexed-records.ts";
import { projectNamespace, projectsNamespace } from "../namespaces.ts";
import type { TenantConfiguration } from "../tenant-configuration.ts";
import { type ProjectRepositories, storedProject } from "./stored-project.ts";

export interface ProjectsOperationsOptions extends Pick<ModuleContext, "modules" | "now"> {
  readonly store: ConfigStore;
  readonly catalogues: Catalogues;
  readonly approvers: Pick<Approvers, "admit">;
  readonly repositories: ProjectRepositories;
}

/** `/api/v1/projects` */
export class ProjectsOperations implements rest.ProjectsOperations<Call> {
  readonly #options: ProjectsOperationsOptions;

  constructor(options: ProjectsOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor }: rest.ProjectsListInput, { membership }: Call): Promise<rest.ProjectsListResult> {
    if (cursor === undefined && !(await this.#options.store.mayHaveEntries()))
      return { status: 200, body: { items: [], nextCursor: null } };
    const tenant = await this.#tenant(membership);
    const { records, nextCursor } = await listRecords(tenant, projectPlaces(membership), limit, cursor);
    const items: Project[] = [];
    for (const entry of records) items.push((await storedProject(tenant, membership.tenantId, entry, this.#options.repositories)).project);
    return { status: 200, body: { items, nextCursor } } as const;
  }

  async create({ body }: rest.ProjectsCreateInput, call: Call) {
    const { membership } = call;
    const id = await call.resourceId();
    const tenant = await this.#tenant(membership);
    const places = projectPlaces(membership);
    const at = isoTime(this.#options.now());
    const { name, description, metadata = {}, agentType, settings } = body;
    if (agentType !== undefined) (await this.#options.catalogues.of(membership.tenantId, agentType)).check(agentType);
    await this.#admitMode(membership, settings, undefined);
    const source = (await chosenSource(body, (repository) => this.#options.repositories.expandForProject(repository, call))) ?? undefined;
    const defaults = omitUndefined({ agentType, source, settings });
    const project: Project = { id, name, description, metadata, ...defaults, createdAt: at, createdBy: membership.userId, updatedAt: at };
    try {
      return created(`projects/${id}`, await writeRecord(tenant, places, id, project, 0, storeActor(membership)), project);
    } catch (error) {
      // A request with the same key has created it, before the gateway was killed.
      const existing = isWriteConflict(error) ? await readRecord(tenant, places, id) : null;
      if (existing === null) throw error;
      const stored = await storedProject(tenant, membership.tenantId, existing, this.#options.repositories);
      return created(`projects/${id}`, stored.version, stored.project);
    }
  }

  async read({ projectId }: rest.ProjectsReadInput, { membership }: Call) {
    const { version, project } = await this.#find(membership, projectId);
    return versioned(version, project);
  }

  async update({ projectId: id, body, ...preconditions }: rest.ProjectsUpdateInput, call: Call) {
    const { membership } = call;
    const tenant = await this.#tenant(membership);
    const places = projectPlaces(membership);
    const { name, description, metadata, agentType, settings } = body;
    if (agentType != null) (await this.#options.catalogues.of(membership.tenantId, agentType)).check(agentType);
    return retryOnConflict(async () => {
      const before = await this.#find(membership, id);
      checkPreconditions(preconditions, before.version, "project");
      if (settings !== undefined) await this.#admitMode(membership, settings ?? undefined, before.project.settings);
      const source = await chosenSource(body, (repository) => this.#options.repositories.expandForProject(repository, call));
      const changes = omitUndefined({ name, description, metadata, agentType, source, settings });
      const changed = Object.entries({ ...before.project, ...changes, updatedAt: isoTime(this.#options.now()) });
      const project = Object.fromEntries(changed.filter(([, value]) => value !== null));
      // The version also prevents that a project is created again that was deleted meanwhile.
      const entry = await tenant.set(places.namespaceOf(id), places.key, project, { cas: before.version, actor: storeActor(membership) });
      return versioned(entry.version, entry.value as Project);
    });
  }

  async delete({ projectId: id, ...preconditions }: rest.ProjectsDeleteInput, { membership }: Call) {
    const tenant = await this.#tenant(membership);
    const places = projectPlaces(membership);
    await retryOnConflict(async () => {
      const { version } = found(await readRecord(tenant, places, id), "project");
      checkPreconditions(preconditions, version, "project");
      await checkUnused(this.#options.modules, membership, "project", id);
      await removeRecord(tenant, places, id, version, storeActor(membership));
    });
    return { status: 204 } as const;
  }

  /** Lists the projects with the agent and the repository that each needs. */
  async dependents(tenantId: string): Promise<Dependent[]> {
    const tenant = await this.#options.store.existing(tenantId);
    if (tenant === null) return [];
    const projects = (await allRecords(tenant, projectPlaces({ tenantId }))).map(({ value }) => value as Project);
    return projects.map(({ name, agentType, source }) => ({
      kind: "project",
      name,
      needs: { agent: [agentType], repository: [source?.repositoryId] },
    }));
  }

  /** @throws GatewayError NOT_FOUND, CONFIG_UNAVAILABLE */
  async #find(membership: Membership, id: string) {
    const tenant = await this.#tenant(membership);
    const entry = found(await readRecord(tenant, projectPlaces(membership), id), "project");
    return storedProject(tenant, membership.tenantId, entry, this.#options.repositories);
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
export function projectPlaces({ tenantId }: Pick<Membership, "tenantId">): RecordPlaces {
  return { index: projectsNamespace(tenantId), namespaceOf: (id) => projectNamespace(tenantId, id), key: "project" };
}
