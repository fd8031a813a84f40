import type { Entry } from "#concordance-client";
import type { ArchivedProject, Project } from "../../../../generated/gateway/types.ts";
import { isWriteConflict } from "../../../core/request/resource.ts";
import type { GithubRepositories } from "../../../repositories/github-repositories.ts";
import { projectNamespace } from "../namespaces.ts";
import type { TenantConfiguration } from "../tenant-configuration.ts";

/** Registers the repositories that projects name. */
export type ProjectRepositories = Pick<GithubRepositories, "expandForProject" | "convert">;

/**
 * Returns the project in an entry, and its version. One that was stored with a `repository` is stored again with a `source`: no migration
 * reaches the configuration store.
 *
 * @throws GatewayError CONFIG_UNAVAILABLE
 */
export async function storedProject(
  tenant: TenantConfiguration,
  tenantId: string,
  { value, version }: Pick<Entry, "value" | "version">,
  repositories: ProjectRepositories,
): Promise<{ project: Project; version: number }> {
  const { repository, ...stored } = value as ArchivedProject;
  if (repository === undefined) return { project: stored, version };
  const project = { ...stored, source: stored.source ?? (await repositories.convert(tenantId, repository, stored.createdBy)) };
  const address = { namespace: projectNamespace(tenantId, project.id), key: "project" };
  try {
    return { project, version: (await tenant.set(address.namespace, address.key, project, { cas: version, actor: "gateway" })).version };
  } catch (error) {
    if (!isWriteConflict(error)) throw error;
    const [newer] = await tenant.readNow([address]);
    return newer ? storedProject(tenant, tenantId, newer, repositories) : { project, version };
  }
}
