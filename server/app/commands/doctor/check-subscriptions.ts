import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { passesSubscription, secretVariables } from "../../../agents/entry-secrets.ts";
import type { Config } from "../../../core/config/environment.ts";
import type { Env } from "../../../core/config/variables.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import { fieldsOf, objectsIn } from "../../../core/util/objects.ts";
import { configuredAgents } from "../../configured-files.ts";
import { withDatabase } from "../backup/database-copies.ts";

/** An automation, a room's agent or an integration. */
interface Unattended {
  readonly kind: string;
  readonly name: string;
  /** Its settings as JSON. */
  readonly settings: string;
}

// @reads automations, integrations, room_agents, sessions: doctor also runs while no gateway does.

/** Reads `Unattended` from a registry. A room has its ID only in the session of its agent. */
const UNATTENDED = `
  SELECT 'automation' AS kind, name, definition AS settings FROM automations
  UNION ALL SELECT 'integration', name, settings FROM integrations
  UNION ALL SELECT 'room', '(no turn yet)', '{"agentType":"' || agent_type || '","room":' ||
    coalesce((SELECT metadata FROM sessions WHERE id = session_id), '{}') || '}' FROM room_agents
  ORDER BY 1, 2`;

/** Lists the automations, rooms and integrations of a team's server whose agent program has no key. No sign-in serves them. */
export async function checkSubscriptions(config: Config, env: Env): Promise<Finding[]> {
  // Another check reports an invalid file of agents.
  const agents: Record<string, AgentConfig> = config.devMode ? {} : await configuredAgents(config).catch(() => ({}));
  const lacksKey = (entry: AgentConfig) =>
    passesSubscription(entry, env) || (entry.runtime === "acp" && !entry.credentials?.length && !secretVariables(entry, env).some(Boolean));
  const keyless = Object.entries(agents).flatMap(([agentType, entry]) => (lacksKey(entry) ? agentType : []));
  if (keyless.length === 0) return [];
  const warning = { check: "subscriptions", status: "warning" } as const;
  try {
    const fallback = new AgentCatalogue(agents, null, true).defaultType();
    const lines = [...(await readUnattended(config))].flatMap(([tenant, all]) =>
      all.flatMap((one) => describe(tenant, one, keyless, fallback)),
    );
    if (lines.length === 0) return [];
    const message = `These need a key, because a subscription serves only its owner. The entry of their agent has none:${lines.join("")}`;
    return [{ ...warning, message, remedy: "Add credentials or passEnv to the entry, unless the agent has a key in its own settings." }];
  } catch (error) {
    return [{ ...warning, message: `It is unknown which automations, rooms and integrations lack a key: ${(error as Error).message}` }];
  }
}

async function readUnattended({ dataDir, cluster }: Config): Promise<Map<string, Unattended[]>> {
  if (cluster !== null) return (await import("../../../cluster/operators/with-database.ts")).queryEachTenant(cluster, UNATTENDED);
  const layout = new Layout(dataDir);
  const read = (tenantId: string) => withDatabase(layout.registry(tenantId), (registry) => registry.prepare(UNATTENDED).all());
  return new Map(layout.tenantIds().map((tenantId) => [tenantId, read(tenantId) as Unattended[]]));
}

/** Returns a line if one of the agents is among `keyless`. The agent of a project is in the configuration store, which may be down. Pure. */
function describe(tenant: string, { kind, name, settings }: Unattended, keyless: readonly string[], fallback: string): string[] {
  const { agentType, projectId, steps, policy, room } = parsedRecord(settings) ?? {};
  const others = [...objectsIn(steps).map((step) => step["agentType"]), fieldsOf(fieldsOf(policy)["land"])["reviewer"]];
  const used = [agentType ?? (projectId === undefined ? fallback : undefined), ...others];
  const found = keyless.filter((type) => used.includes(type));
  if (agentType === undefined && projectId !== undefined) found.push("check the agent of its project");
  const label = fieldsOf(fieldsOf(room)["room"])["roomId"] ?? name;
  return found.length === 0 ? [] : [`\n    ${kind} ${JSON.stringify(label)} of ${tenant}: ${found.join(", ")}`];
}
