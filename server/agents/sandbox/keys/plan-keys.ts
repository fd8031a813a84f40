import { knownAgentOf } from "../../known-agents.ts";
import type { PrivateHome } from "../../process/isolation.ts";
import type { Environment } from "../../process/process-environment.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import { baseUrlsOf, type InheritedConfig, readConfigs } from "./inherited-config.ts";
import { KeyPlan, type KeySources, operatorEnvironment } from "./key-plan.ts";

/**
 * Decides where the keys of a session may go, with the operator's settings files.
 *
 * @throws AgentError if a key would go to its provider's default address, although a file that the proxy does not use names another one
 */
export async function planKeys(
  sources: KeySources,
  home: PrivateHome | undefined,
  secret: string,
): Promise<{ plan: KeyPlan; configs: InheritedConfig[] }> {
  const { entry, gateway, provisions } = sources;
  const operators = operatorEnvironment(entry, gateway);
  const configs = await readConfigs({ entry, home, operators, environment: { ...operators, ...provisions.environment } });
  const urls = configuredBaseUrls(configs);
  // An unknown program may read none of these settings. If it does, they lead it to the proxy by themselves.
  const isRedirected = ({ agent }: InheritedConfig) => (agent.providerConfig ?? agent.variablesFile?.field) !== undefined;
  const isKnown = entry !== undefined && knownAgentOf(entry) !== undefined;
  const plan = new KeyPlan(sources, secret, isKnown ? urls : configuredBaseUrls(configs.filter((config) => !isRedirected(config))));
  const given = { ...urls, ...plan.environment };
  const unset = plan.agentUpstreams.flatMap(({ provider }) => (provider?.urlVariables.some((name) => given[name]) ? [] : (provider ?? [])));
  for (const file of unset.length === 0 ? [] : (home?.otherSettings ?? [])) {
    const other = configuredBaseUrls(await readConfigs({ entry, home: { operatorSettings: [file] }, operators, environment: {} }));
    const variable = unset.flatMap(({ urlVariables }) => urlVariables).find((name) => name in other);
    if (variable === undefined) continue;
    const message = `The key proxy does not use the base URL in ${file.path}. The operator has to set ${variable} in the env of the agent's entry.`;
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
  }
  return { plan, configs };
}

function configuredBaseUrls(configs: readonly InheritedConfig[]): Environment {
  return Object.assign({}, ...configs.map(baseUrlsOf));
}
