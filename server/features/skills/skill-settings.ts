import type { Skill } from "../../../generated/gateway/types.ts";
import { projectNamespace, sessionNamespace } from "../settings/namespaces.ts";
import { writeBesideProjects } from "../settings/projects/project-checks.ts";
import type { TenantConfiguration } from "../settings/tenant-configuration.ts";
import type { SkillRecord } from "./skill-store.ts";

/** A session and its project, or a project. Without both, the tenant. */
export interface Scope {
  readonly sessionId?: string;
  readonly projectId?: string;
}

/** Number of settings that are read at once. */
const READ_TOGETHER = 200;

/**
 * Returns skills as a scope sees them: the nearest scope with a setting decides whether they are enabled.
 *
 * @throws GatewayError CONFIG_UNAVAILABLE
 */
export async function seenFrom(
  tenant: TenantConfiguration,
  tenantId: string,
  { sessionId, projectId }: Scope,
  skills: readonly SkillRecord[],
): Promise<Skill[]> {
  const places = [
    ...(sessionId === undefined ? [] : [{ enabledBy: "session", namespace: sessionNamespace(tenantId, sessionId) } as const]),
    ...(projectId === undefined ? [] : [{ enabledBy: "project", namespace: projectNamespace(tenantId, projectId) } as const]),
  ];
  const addresses = places.flatMap(({ namespace }) => skills.map(({ id }) => ({ namespace, key: settingKey(id) })));
  const settings = new Map<string, boolean>();
  for (let from = 0; from < addresses.length; from += READ_TOGETHER) {
    const entries = await tenant.readNow(addresses.slice(from, from + READ_TOGETHER));
    for (const entry of entries) if (entry !== null) settings.set(`${entry.namespace}\n${entry.key}`, entry.value === true);
  }
  return skills.map((skill) => {
    for (const { enabledBy, namespace } of places) {
      const enabled = settings.get(`${namespace}\n${settingKey(skill.id)}`);
      if (enabled !== undefined) return { ...skill, enabled, enabledBy };
    }
    return { ...skill, enabledBy: "tenant" };
  });
}

/**
 * Changes the setting of a session or project.
 *
 * @param enabled null removes the setting
 * @throws GatewayError NOT_FOUND if the project does not exist; CONFIG_UNAVAILABLE
 */
export async function changeSetting(
  tenant: TenantConfiguration,
  tenantId: string,
  { sessionId, projectId }: Scope,
  skillId: string,
  enabled: boolean | null,
  actor: string,
): Promise<void> {
  const namespace = sessionId === undefined ? projectNamespace(tenantId, projectId ?? "") : sessionNamespace(tenantId, sessionId);
  const place = { namespace, key: settingKey(skillId) };
  const write = enabled === null ? ({ op: "delete", ...place } as const) : ({ op: "set", ...place, value: enabled } as const);
  const projects = sessionId === undefined && projectId !== undefined ? [{ id: projectId, at: "" }] : [];
  await writeBesideProjects(tenant, tenantId, projects, [write], actor);
}

/** Only the operations of skills write these keys, see `mustBeWritable`. */
function settingKey(skillId: string): string {
  return `skill:${skillId}`;
}
