import type { Duplex } from "node:stream";
import type { McpServer } from "@agentclientprotocol/sdk";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { type Endpoint, formatEndpoint } from "../../../../packages/network/endpoint.ts";
import { OperatorProxyError } from "../../../../packages/network/operator-proxy.ts";
import { connectBy, type Route } from "../../../../packages/network/route.ts";
import { certificateVariables, type Variables } from "../../../../packages/network/variables.ts";
import type { Resolve } from "../../../core/security/proxied-lookup.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { knownAgentOf } from "../../known-agents.ts";
import type { Isolation } from "../../process/isolation.ts";
import type { Command } from "../../process/process-group.ts";
import type { AgentContext, AgentEvent, AgentLaunchSettings } from "../../runtime/agent-runtime.ts";
import type { OpenSandbox, SandboxPart } from "../sandbox-part.ts";
import type { SandboxShare } from "../sandbox-sharing.ts";
import { closeSignal, OpenConnections, splice } from "./connections.ts";
import { namedEndpoints } from "./named-endpoints.ts";
import { NetworkPolicy } from "./network-policy.ts";
import { ProxyServer } from "./proxy-server.ts";
import { proxySources, withoutProxy, withProxy } from "./proxy-variables.ts";
import { HostRejectedError } from "./rejected-host.ts";
import type { Egress } from "./transparent-network.ts";

/** Maximum number of rejected hosts in the log, and of failures of the operator's proxy in notices. */
const MAX_LOGGED = 20;

export interface SessionNetworkOptions extends Pick<AgentContext, "warn"> {
  readonly entry: AgentConfig | undefined;
  readonly isolation: Isolation;
  readonly launchSettings: AgentLaunchSettings;
  /** MCP servers of the editor that has opened the session. */
  readonly mcpServers?: readonly McpServer[];
  readonly report: (event: AgentEvent) => void;
  /** Hosts of the providers that the agent reaches through the key proxy. Agents also try them directly, and work without. */
  readonly proxiedHosts?: readonly string[];
  /** Receives the rejection of such a host in place of `report`, because only a failure needs it. */
  readonly withhold?: (notice: HostRejectedError["notice"]) => void;
  /** Set if the programs are not the agent, so that they may need the hosts that it works without. */
  readonly reportsAllHosts?: boolean;
  readonly share?: SandboxShare | undefined;
  /** See `namedEndpoints`. */
  readonly isReplaced?: (variable: string) => boolean;
  /** The gateway's environment. */
  readonly gateway?: Variables;
  readonly resolve?: Resolve;
}

/** The only ways out of a sandbox: its transparent network or proxy, and relays to ports of the machine's loopback. The runner limits the connections of each. */
export class SessionNetwork implements SandboxPart {
  readonly #options: SessionNetworkOptions;
  readonly #gateway: Variables;
  readonly #policy: NetworkPolicy;
  readonly #proxy = new ProxyServer(
    (endpoint, scheme) => this.#route(endpoint, scheme),
    (endpoint) => this.#policy.hasOperatorProxy(endpoint),
  );
  readonly #connections = new OpenConnections();
  readonly #logged = new Set<string>();
  /** Port of the proxy; undefined if the network is transparent. */
  #port: number | undefined;
  #leave: (() => void) | undefined;

  constructor(options: SessionNetworkOptions) {
    const { entry, isolation, launchSettings, mcpServers = [], isReplaced, gateway = process.env, resolve } = options;
    this.#options = options;
    this.#gateway = gateway;
    this.#policy = new NetworkPolicy({
      ...launchSettings,
      ...isolation,
      named: launchSettings.tenantLimits === undefined ? namedEndpoints(entry, gateway, isReplaced) : [],
      servers: [...(launchSettings.mcpServers ?? []), ...mcpServers],
      proxySources: proxySources(entry, gateway),
      resolve,
    });
  }

  async open(sandbox: OpenSandbox): Promise<void> {
    const { gitProxy } = this.#options.launchSettings;
    const relays = new Map(this.#policy.loopbackRoutes().map((route) => [route.endpoint.port, async () => route]));
    if (gitProxy !== undefined) relays.set(gitProxy.port, () => routeByFile(gitProxy.file));
    // The relays come first, because their ports are fixed.
    await Promise.all([...relays].map(([port, route]) => this.#relay(sandbox, port, route)));
    const { network } = sandbox;
    if (typeof network === "string") {
      this.#port = await sandbox.listen(0, (inner) => this.#proxy.accept(this.#connections.add(inner)));
      return;
    }
    const egress: Egress = {
      isForTerminals: this.#options.share?.role === "terminals",
      lookup: (name) => this.#policy.addressesOf(name),
      accept: (inner, destination) =>
        void this.#proxy.intercept(this.#connections.add(inner), destination).catch((error) => this.#failed(error)),
    };
    this.#port = undefined;
    network.egresses.add(egress);
    this.#leave = () => network.egresses.delete(egress);
  }

  adapt(command: Command): Command {
    // Other launchers have their own files.
    const certificates = this.#options.isolation.launcher.kind === "bubblewrap" ? certificateVariables(this.#gateway, command.env) : {};
    const env = { ...certificates, ...command.env };
    return { ...command, env: this.#port === undefined ? withoutProxy(env) : withProxy(env, this.#port) };
  }

  async close(): Promise<void> {
    this.#leave?.();
    this.#connections.close();
  }

  async #relay(sandbox: OpenSandbox, port: number, route: () => Promise<Route>): Promise<void> {
    const pass = async (inner: Duplex) => splice(inner, await connectBy(await route(), closeSignal(inner)));
    try {
      await sandbox.listen(port, (inner) => void pass(this.#connections.add(inner)).catch(() => inner.destroy()));
    } catch (error) {
      this.#options.warn("relaying a port into a sandbox failed", { port, error });
      const description = "This sandbox cannot listen below port 1024. The operator can move the service, or set SANDBOX_HOSTS=host.";
      const title = `Port ${port} of the gateway's machine is not available in the sandbox.`;
      this.#options.report({ type: "agent.notice", severity: "warning", title, ...(port < 1024 && { description }) });
    }
  }

  async #route(endpoint: Endpoint, scheme: "http" | "https"): Promise<Route> {
    try {
      return await this.#policy.route(endpoint, scheme);
    } catch (error) {
      if (error instanceof HostRejectedError) this.#rejected(error);
      throw error;
    }
  }

  /** The program only sees that its connection has closed. */
  #failed(error: unknown): void {
    if (error instanceof OperatorProxyError && this.#isNew(error.message))
      this.#options.report({ type: "agent.notice", severity: "warning", title: error.message });
  }

  #rejected({ endpoint, notice }: HostRejectedError): void {
    const { entry, proxiedHosts, reportsAllHosts, withhold, report, warn } = this.#options;
    if (reportsAllHosts) report(notice);
    else if (proxiedHosts?.includes(endpoint.host)) withhold?.(notice);
    else if (!(entry && knownAgentOf(entry)?.optionalHosts?.includes(endpoint.host))) report(notice);
    const host = formatEndpoint(endpoint);
    if (this.#isNew(host)) warn("sandbox rejected a host", { host });
  }

  #isNew(failure: string): boolean {
    if (this.#logged.has(failure) || this.#logged.size >= MAX_LOGGED) return false;
    this.#logged.add(failure);
    return true;
  }
}

/** Reads the current port of a service, because another program may have taken the former one while the gateway restarted. */
async function routeByFile(file: string): Promise<Route> {
  const { port } = Object(parsedJson((await readIfExists(file)) ?? "")) as { port?: unknown };
  if (typeof port !== "number") throw new Error("The file of the service has no port.");
  return { endpoint: { host: "127.0.0.1", port }, proxy: null };
}
