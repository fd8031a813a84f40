import type { Project } from "../../../../generated/gateway/types.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { ConfigStore } from "../config-store.ts";
import { projectNamespace } from "../namespaces.ts";
import { type ProjectRepositories, storedProject } from "./stored-project.ts";

/**
 * Returns what new sessions of a project have unless they specify otherwise; nothing if the project does not exist.
 *
 * @throws GatewayError CONFIG_UNAVAILABLE
 */
export async function projectDefaults(
  store: Pick<ConfigStore, "tenant">,
  tenantId: string,
  projectId: string,
  repositories: ProjectRepositories,
): Promise<Pick<Project, "agentType" | "source" | "settings">> {
  const tenant = await store.tenant(tenantId);
  const { entry } = await tenant.read(projectNamespace(tenantId, projectId), "project");
  if (!entry) return {};
  const { agentType, source, settings } = (await storedProject(tenant, tenantId, entry, repositories)).project;
  return omitUndefined({ agentType, source, settings });
}

/** Returns the agent type of a project's new sessions, if it has one. @throws GatewayError CONFIG_UNAVAILABLE */
export async function projectAgent(store: Pick<ConfigStore, "tenant">, tenantId: string, projectId: string): Promise<string | undefined> {
  const { entry } = await (await store.tenant(tenantId)).read(projectNamespace(tenantId, projectId), "project");
  return (entry?.value as Project | undefined)?.agentType;
}
