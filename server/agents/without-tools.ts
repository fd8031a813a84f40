import { homedir } from "node:os";
import { join } from "node:path";
import type { AgentConfig } from "../../generated/gateway/types.ts";
import { readText } from "../../packages/text-files/decode-text.ts";
import { type KnownAgent, knownAgentOf } from "./known-agents.ts";
import { type Environment, minimalEnvironment } from "./process/process-environment.ts";
import type { AgentLaunchSettings } from "./runtime/agent-runtime.ts";
import { merge, parseConfig, valueAt } from "./sandbox/keys/config-fields.ts";

/** All that an agent starts with. */
export interface AgentLaunch {
  readonly entry: AgentConfig | undefined;
  readonly launchSettings: AgentLaunchSettings;
}

/** Whether `withoutTools` leaves an agent none. Others may run their own tools without asking. Pure. */
export function canRemoveTools(entry: AgentConfig | undefined): boolean {
  return entry !== undefined && (entry.runtime === "ensemble" || knownAgentOf(entry)?.withoutTools !== undefined);
}

/** Removes the tools, MCP servers and instructions of an agent, as far as its program is known to permit that. */
export async function withoutTools({ entry, launchSettings: given }: AgentLaunch): Promise<AgentLaunch> {
  const launchSettings = { ...given, mcpServers: [], instructions: "", notices: [], rejectsCommands: true };
  if (entry?.runtime !== "acp") return { entry: entry?.runtime === "ensemble" ? { ...entry, tools: [] } : entry, launchSettings };
  const known = knownAgentOf(entry);
  if (known?.withoutTools === undefined) return { entry, launchSettings };
  const all = { ...minimalEnvironment(process.env, entry.passEnv), ...entry.env, ...given.environment };
  const added = { ...known.withoutTools.env, ...(await configVariable(known, all)) };
  // The key proxy trusts only the variables of the entry, so those of the session change only where they override these.
  const overriding = Object.entries(added).filter(([name]) => name in given.environment);
  return {
    entry: { ...entry, env: { ...entry.env, ...added } },
    launchSettings: {
      ...launchSettings,
      environment: { ...given.environment, ...Object.fromEntries(overriding) },
      sessionMeta: known.withoutTools.sessionMeta,
    },
  };
}

async function configVariable({ withoutTools: facts, providerConfig, home }: KnownAgent, environment: Environment): Promise<Environment> {
  if (facts?.config === undefined || providerConfig?.variable === undefined) return {};
  const given = (await parseConfig(environment[providerConfig.variable] || "{}")) ?? {};
  let config = merge(given, facts.config);
  if (facts.servers !== undefined) {
    const { file, table } = facts.servers;
    const folder = environment[home.variable] || join(environment["HOME"] || homedir(), home.variableFolder);
    const stored = await parseConfig(await readText(join(folder, file)).catch(() => ""), file);
    const names = Object.keys(valueAt(merge(stored ?? {}, given), [table]) ?? {});
    config = merge(config, { [table]: Object.fromEntries(names.map((name) => [name, { enabled: false }])) });
  }
  return { [providerConfig.variable]: JSON.stringify(config) };
}
