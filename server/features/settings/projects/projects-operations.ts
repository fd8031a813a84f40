import type { Entry } from "#concordance-client";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Project } from "../../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../../agents/catalogue.ts";
import { canonicalId } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { checkIfMatch, etagOf, isConditional } from "../../../core/request/etag.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { omitUndefined } from "../../../core/util/omit-undefined.ts";
import { actorOf } from "../actor.ts";
import type { ConfigStore } from "../config-store.ts";
import { listRecords, type RecordPlaces, readRecord, removeRecord, writeRecord } from "../indexed-records.ts";
import { projectNamespace, projectsNamespace } from "../namespaces.ts";
import type { TenantConfiguration } from "../tenant-configuration.ts";

export interface ProjectsOperationsOptions {
  readonly store: ConfigStore;
  readonly catalogue: Pick<AgentCatalogue, "check">;
  /** Unix milliseconds. */
  readonly now: () => number;
}

/** Number of attempts to apply an unconditional change that conflicts with others. */
const ATTEMPTS = 10;

/** `/api/v1/projects` */
export class ProjectsOperations implements rest.ProjectsOperations<Call> {
  readonly #options: ProjectsOperationsOptions;

  constructor(options: ProjectsOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor }: rest.ProjectsListInput, { membership }: Call) {
    const { records, nextCursor } = await listRecords(await this.#tenant(membership), placesOf(membership), limit, cursor);
    return { status: 200, body: { items: records.map(projectOf), nextCursor } } as const;
  }

  async create({ body }: rest.ProjectsCreateInput, call: Call) {
    const { membership } = call;
    const id = await call.resourceId();
    const tenant = await this.#tenant(membership);
    const places = placesOf(membership);
    const at = this.#instant();
    const { name, description, metadata = {}, agentType, repository } = body;
    if (agentType !== undefined) this.#options.catalogue.check(agentType);
    const defaults = omitUndefined({ agentType, repository });
    const project: Project = { id, name, description, metadata, ...defaults, createdAt: at, createdBy: membership.userId, updatedAt: at };
    try {
      return created(project, await writeRecord(tenant, places, id, project, 0, actorOf(membership)));
    } catch (error) {
      // A request with the same key has created it, before the gateway was killed.
      const existing = error instanceof GatewayError && error.code === "VERSION_CONFLICT" ? await readRecord(tenant, places, id) : null;
      if (existing === null) throw error;
      return created(projectOf(existing), existing.version);
    }
  }

  async read({ projectId }: rest.ProjectsReadInput, { membership }: Call) {
    return versioned(await find(await this.#tenant(membership), placesOf(membership), canonicalId(projectId)));
  }

  async update({ projectId, body, ifMatch }: rest.ProjectsUpdateInput, { membership }: Call) {
    const id = canonicalId(projectId);
    const tenant = await this.#tenant(membership);
    const places = placesOf(membership);
    const { name, description, metadata, agentType, repository } = body;
    if (agentType != null) this.#options.catalogue.check(agentType);
    const changes = omitUndefined({ name, description, metadata, agentType, repository });
    for (let attempt = 1; ; attempt += 1) {
      const before = await find(tenant, places, id);
      checkIfMatch(ifMatch, etagOf(before.version), "The project");
      const changed = Object.entries({ ...projectOf(before), ...changes, updatedAt: this.#instant() });
      const project = Object.fromEntries(changed.filter(([, value]) => value !== null));
      try {
        // The version also prevents that a project is created again that was deleted meanwhile.
        const cas = before.version;
        return versioned(await tenant.set(places.namespaceOf(id), places.key, project, { cas, actor: actorOf(membership) }));
      } catch (error) {
        const isOvertaken = error instanceof GatewayError && error.code === "VERSION_CONFLICT";
        if (!isOvertaken || isConditional(ifMatch) || attempt === ATTEMPTS) throw error;
      }
    }
  }

  async delete({ projectId, ifMatch }: rest.ProjectsDeleteInput, { membership }: Call) {
    const id = canonicalId(projectId);
    const tenant = await this.#tenant(membership);
    const places = placesOf(membership);
    const { version } = await find(tenant, places, id);
    checkIfMatch(ifMatch, etagOf(version), "The project");
    await removeRecord(tenant, places, id, isConditional(ifMatch) ? version : undefined, actorOf(membership));
    return { status: 204 } as const;
  }

  #tenant({ tenantId }: Membership): Promise<TenantConfiguration> {
    return this.#options.store.tenant(tenantId);
  }

  #instant(): string {
    return new Date(this.#options.now()).toISOString();
  }
}

function created(project: Project, version: number) {
  return { status: 201, headers: { location: `/api/v1/projects/${project.id}`, etag: etagOf(version) }, body: project } as const;
}

/** Returns the location of the projects of a caller's tenant. */
export function placesOf({ tenantId }: Membership): RecordPlaces {
  return { index: projectsNamespace(tenantId), namespaceOf: (id) => projectNamespace(tenantId, id), key: "project" };
}

/** @throws GatewayError NOT_FOUND, CONFIG_UNAVAILABLE */
async function find(tenant: TenantConfiguration, places: RecordPlaces, id: string): Promise<Entry> {
  const entry = await readRecord(tenant, places, id);
  if (entry === null) throw new GatewayError("NOT_FOUND", "The project does not exist.");
  return entry;
}

function versioned(entry: Entry) {
  return { status: 200, headers: { etag: etagOf(entry.version) }, body: projectOf(entry) } as const;
}

/** Only this class writes these entries, so the value is valid. */
function projectOf({ value }: Entry): Project {
  return value as Project;
}
