import type { Project } from "../../../../generated/gateway/types.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { ConfigStore } from "../config-store.ts";
import { projectNamespace } from "../namespaces.ts";

/**
 * Returns what new sessions of a project have unless they specify otherwise; nothing if the project does not exist.
 *
 * @throws GatewayError CONFIG_UNAVAILABLE
 */
export async function projectDefaults(
  store: Pick<ConfigStore, "tenant">,
  tenantId: string,
  projectId: string,
): Promise<Pick<Project, "agentType" | "repository" | "source" | "settings">> {
  const tenant = await store.tenant(tenantId);
  const { entry } = await tenant.read(projectNamespace(tenantId, projectId), "project");
  const { agentType, repository, source, settings } = (entry?.value ?? {}) as Partial<Project>;
  return omitUndefined({ agentType, repository, source, settings });
}
