import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import type { ClientRequest } from "node:http";
import type { McpServer } from "@agentclientprotocol/sdk";
import { Outgoing, type RequestOptions, requestBy } from "../../../../packages/network/route.ts";
import { HostNotPermittedError, permittedRoute } from "../../../core/security/restricted-fetch.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { knownAgentOf } from "../../known-agents.ts";
import type { PrivateHome } from "../../process/isolation.ts";
import type { Environment } from "../../process/process-environment.ts";
import type { Command } from "../../process/process-group.ts";
import { AgentError, type AgentEvent, type AgentLaunchSettings } from "../../runtime/agent-runtime.ts";
import { proxySources } from "../network/proxy-variables.ts";
import type { OpenSandbox, SandboxPart } from "../sandbox-part.ts";
import { baseUrlsOf, type InheritedConfig, readConfigs, usesSignIn } from "./inherited-config.ts";
import { KeyPlan, type KeySources, operatorEnvironment, type Upstream } from "./key-plan.ts";
import { KeyServer } from "./key-server.ts";
import { KeyProxyError } from "./proxy-error.ts";
import { Redirection } from "./redirection.ts";
import type { RequestMeter } from "./request-meter.ts";

/** Maximum number of rejected paths that a session shows. */
const MAX_NOTICES = 10;

const PLACEHOLDER_SECRET = /^[0-9a-f]{32}$/;

export interface KeyProxyOptions extends KeySources {
  readonly launchSettings: AgentLaunchSettings;
  /** Without it, requests that use tokens are rejected. */
  readonly meter?: RequestMeter | undefined;
  readonly report: (event: AgentEvent) => void;
}

const NO_ACCOUNT: RequestMeter = {
  admit: () => Promise.reject(new KeyProxyError(400, "Requests to a model are possible only in a session.")),
};

/** Keeps the keys of models outside of a sandbox. Programs receive placeholders, and base URLs on their loopback that lead here. */
export class KeyProxy implements SandboxPart {
  readonly #options: KeyProxyOptions;
  readonly #outgoing: Outgoing;
  readonly #rejected = new Set<string>();
  #planned: Awaited<ReturnType<typeof planKeys>> | undefined;
  #server: KeyServer | undefined;
  #redirection: Redirection | undefined;

  constructor(options: KeyProxyOptions) {
    this.#options = options;
    this.#outgoing = new Outgoing(proxySources(options.entry, options.gateway));
  }

  async open(sandbox: OpenSandbox): Promise<void> {
    const { entry, launchSettings, meter = NO_ACCOUNT } = this.#options;
    const { home } = launchSettings;
    this.#planned ??= await planKeys(this.#options, home, await placeholderSecret(launchSettings.placeholderFile));
    const { plan, configs } = this.#planned;
    const known = entry && knownAgentOf(entry);
    // An agent for many providers can have a sign-in for another one.
    const hasKey = known?.keyProviders !== undefined && plan.agentUpstreams.some(({ isOfAgent }) => isOfAgent);
    meter.setRoute?.(configs.some((config) => config.agent === known && usesSignIn(config)) ? "sign-in" : hasKey ? "proxy" : "unknown");
    const server = new KeyServer({
      plan,
      meter,
      open: (...request) => this.#request(...request),
      onRejected: (request) => this.#showRejected(request),
    });
    this.#server = server;
    const port = await sandbox.listen(0, (connection) => server.accept(connection));
    this.#redirection = new Redirection(plan, entry, configs, `http://127.0.0.1:${port}`);
    // Programs can damage their home, which must not prevent the start.
    if (home !== undefined) await this.#redirection.applyToHome(home.path).catch(() => undefined);
  }

  adapt(command: Command): Command {
    return { ...command, ...this.#opened().apply(command) };
  }

  adaptServer(server: McpServer): McpServer {
    if (!("command" in server)) return server;
    const given = Object.fromEntries(server.env.map(({ name, value }) => [name, value]));
    const { args, env } = this.#opened().apply({ args: server.args, env: given });
    return { ...server, args: [...args], env: Object.entries(env).map(([name, value]) => ({ name, value })) };
  }

  async close(): Promise<void> {
    this.#server?.close();
    this.#outgoing.close();
  }

  #opened(): Redirection {
    if (this.#redirection === undefined) throw new Error("The key proxy is not open.");
    return this.#redirection;
  }

  async #request(upstream: Upstream, url: URL, options: RequestOptions): Promise<ClientRequest> {
    const { entry, gateway, launchSettings } = this.#options;
    const { tenantLimits } = launchSettings;
    const isTrusted = tenantLimits === undefined ? upstream.isTrusted : upstream.url === upstream.provider?.defaultUrl;
    if (isTrusted) return this.#outgoing.request(url, options);
    const routeTo = permittedRoute(tenantLimits?.networks ?? [], undefined, proxySources(entry, gateway));
    const route = await routeTo(url).catch((error: unknown) => {
      throw error instanceof HostNotPermittedError ? new KeyProxyError(400, `The tenant's base URL is rejected: ${error.message}`) : error;
    });
    return requestBy(route, url, options);
  }

  #showRejected(request: string): void {
    if (this.#rejected.has(request) || this.#rejected.size >= MAX_NOTICES) return;
    this.#rejected.add(request);
    const description =
      "It permits only requests whose tokens it can count. For other APIs of a provider, store a key under another name, which programs can read.";
    this.#options.report({ type: "agent.notice", severity: "warning", title: `The key proxy rejected ${request}.`, description });
  }
}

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
  const { entry, gateway, launchSettings } = sources;
  const operators = operatorEnvironment(entry, gateway);
  const configs = await readConfigs({ entry, home, operators, environment: { ...operators, ...launchSettings.environment } });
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

/**
 * Returns the random part of a session's placeholders. It is stored, because agents copy their key into their home folder.
 *
 * @param file outside of the sandbox; undefined for a secret that is not stored
 */
async function placeholderSecret(file: string | undefined): Promise<string> {
  const stored = file === undefined ? null : await readIfExists(file);
  if (stored && PLACEHOLDER_SECRET.test(stored)) return stored;
  const secret = randomBytes(16).toString("hex");
  if (file !== undefined) await writeFile(file, secret, { mode: 0o600 });
  return secret;
}
