import { ProjectsCreate_body } from "../../../../generated/gateway/body-validators.js";
import type { Project } from "../../../../generated/gateway/types.ts";
import { canonicalId, requirePermission } from "../../../core/request/authorize.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { storeActor } from "../../settings/config-caller.ts";
import { allRecords, readRecord, writeRecord } from "../../settings/indexed-records.ts";
import { projectPlaces } from "../../settings/projects/projects-operations.ts";
import { storedProject } from "../../settings/projects/stored-project.ts";
import { TransferError } from "../transfer-error.ts";
import { type ArchivePart, isInCatalogue } from "./archive-part.ts";

export const projects: ArchivePart<"projects"> = {
  name: "projects",
  keyOf: ({ id }) => canonicalId(id),

  async export({ configStore, githubRepositories, tenantId, membership }) {
    if (!(await configStore.mayHaveEntries())) return [];
    const tenant = await configStore.tenant(tenantId);
    const found: Project[] = [];
    for (const entry of await allRecords(tenant, projectPlaces(membership))) {
      found.push(known((await storedProject(tenant, tenantId, entry, githubRepositories)).project));
    }
    return found;
  },

  async importer(context) {
    const { configStore, githubRepositories, repositoryIds, tenantId, membership, by, authorOf } = context;
    const tenant = await configStore.tenant(tenantId);
    const places = projectPlaces(membership);
    return async (item, { warn }) => {
      requirePermission(membership, "project:write");
      const project = known({ ...item, id: canonicalId(item.id), createdBy: authorOf(item.createdBy) });
      const { id, agentType } = project;
      if ((await readRecord(tenant, places, id)) !== null) return null;
      if (!ProjectsCreate_body(project)) throw new TransferError("The metadata or settings of the project are too large.");
      if (agentType !== undefined && !(await isInCatalogue(context, agentType))) warn(`This gateway has no agent "${agentType}".`);
      context.projects.add(id);
      return async () => {
        const { repository, source: given } = item;
        const source = given
          ? { ...given, repositoryId: repositoryIds.get(canonicalId(given.repositoryId)) ?? given.repositoryId }
          : repository && (await githubRepositories.register(repository, { tenantId, userId: by.userId, actor: by.origin }));
        await writeRecord(tenant, places, id, { ...project, ...(source && { source }) }, 0, storeActor(membership));
      };
    };
  },
};

/** Returns the fields of a project in a fixed order, and no others. */
function known({ id, name, description, metadata, agentType, source, settings, createdAt, createdBy, updatedAt }: Project): Project {
  return {
    id,
    name,
    description,
    metadata,
    ...omitUndefined({ agentType, source, settings }),
    createdAt,
    createdBy,
    updatedAt,
  };
}
