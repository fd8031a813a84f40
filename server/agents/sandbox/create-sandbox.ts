import { basename } from "node:path";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { certificateVariables } from "../../../packages/network/variables.ts";
import { withSignIns } from "../home/sign-in-copies.ts";
import type { Isolation } from "../process/isolation.ts";
import { type LoopbackService, NoSandbox } from "../process/no-sandbox.ts";
import { withGatewayNetwork } from "../process/process-environment.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { AgentContext, AgentEvent, AgentLaunchSettings } from "../runtime/agent-runtime.ts";
import { ConfigEndpoint } from "./config-endpoint.ts";
import { hasModelKeys, proxiedHosts, replacedVariables } from "./keys/key-plan.ts";
import { KeyProxy } from "./keys/key-proxy.ts";
import { McpProxy } from "./keys/mcp-proxy.ts";
import type { RequestMeter } from "./keys/request-meter.ts";
import { LimitsPart } from "./limits/limits-part.ts";
import { serverFetch } from "./network/server-fetch.ts";
import { SessionNetwork, type SessionNetworkOptions } from "./network/session-network.ts";
import { RunnerSandbox } from "./runner-sandbox.ts";
import type { SandboxPart } from "./sandbox-part.ts";
import type { SandboxShare } from "./sandbox-sharing.ts";

export interface SandboxOptions
  extends Pick<AgentContext, "workspace" | "warn" | "mcpToken" | "readConfig">,
    Pick<SessionNetworkOptions, "mcpServers" | "reportsAllHosts" | "withhold"> {
  /** The agent's entry in the catalogue; undefined for programs of the gateway itself. */
  readonly entry: AgentConfig | undefined;
  readonly launchSettings: AgentLaunchSettings;
  /** Account for requests to models. Without it, the key proxy rejects them. */
  readonly meter?: RequestMeter | undefined;
  /** Starts a program if the session has no isolation; by default as a child of this process. */
  readonly startUnisolated?: Sandbox["start"] | undefined;
  /** Set if the agent and the terminals of the session can share the sandbox. */
  readonly share?: SandboxShare | undefined;
  /** Receives the tokens of the sign-in, also each refreshed one. */
  readonly onSecrets?: (secrets: readonly string[]) => void;
  /** Opened after the usual parts. */
  readonly extraPart?: SandboxPart;
  /** Shows an event in the running turn, else at the start of the next one. */
  readonly report: (event: AgentEvent) => void;
}

/** Creates the sandbox of a session. It uses no resources before its first program. The caller closes it. */
export function createSandbox(options: SandboxOptions): Sandbox {
  const { isolation, home } = options.launchSettings;
  const sandbox =
    isolation === undefined ? new NoSandbox(options.startUnisolated, ...loopbackServices(options)) : createIsolated(options, isolation);
  if (options.share !== undefined) {
    const { sharing, role } = options.share;
    sharing.ports.set(role, sandbox.ports);
    sharing.usesMachineNetwork = isolation === undefined || isolation.sharesNetwork;
  }
  return withSignIns(sandbox, home, options);
}

function createIsolated(options: SandboxOptions, isolation: Isolation): RunnerSandbox {
  const { share } = options;
  if (share?.role === "agent") share.sharing.report = options.report;
  const report: SandboxOptions["report"] = (event) => (share?.sharing ?? options).report(event);
  const parts: SandboxPart[] = [new LimitsPart(isolation, { ...options, report })];
  const keys = { ...options, gateway: process.env };
  const isReplaced = (variable: string) => replacedVariables(keys).includes(variable);
  if (isolation.sharesNetwork) parts.push(hostNetwork(isolation, process.env));
  else parts.push(new SessionNetwork({ ...options, isolation, isReplaced, proxiedHosts: proxiedHosts(keys) }));
  if (share?.role !== "terminals" && hasModelKeys(keys)) parts.push(new KeyProxy(keys));
  parts.push(...[...loopbackServices(options), options.extraPart].filter((part) => part !== undefined));
  return new RunnerSandbox({ ...options, entry: mountedEntry(options), isolation, home: options.launchSettings.home, parts }, share);
}

function loopbackServices(options: SandboxOptions): LoopbackService[] {
  return [mcpProxy(options), options.readConfig && new ConfigEndpoint(options.readConfig)].filter((service) => service !== undefined);
}

/** Returns the proxy for an agent program that has servers with OAuth. A model agent sends its requests from this process. */
function mcpProxy(options: SandboxOptions): McpProxy | undefined {
  const { entry, launchSettings } = options;
  if (entry?.runtime !== "acp" || !launchSettings.oauthServers?.length) return undefined;
  return new McpProxy({ ...options, fetch: serverFetch(launchSettings) });
}

/** Returns the entry whose paths the sandbox contains. Those that a tenant names could lead to the operator's keys. */
function mountedEntry({ entry, launchSettings: { tenantLimits } }: SandboxOptions): AgentConfig | undefined {
  return entry?.runtime === "acp" && tenantLimits?.mountsPaths === false ? { ...entry, command: basename(entry.command), args: [] } : entry;
}

/** Returns the part of a sandbox that shares the machine's network. Its programs use the operator's proxy by themselves. */
function hostNetwork({ launcher }: Isolation, gateway: Readonly<NodeJS.ProcessEnv>): SandboxPart {
  // Other launchers have their own files.
  const missing = launcher.kind === "bubblewrap" ? [] : Object.keys(certificateVariables(gateway));
  const variables = Object.fromEntries(Object.entries(gateway).filter(([name]) => !missing.includes(name)));
  return {
    open: async () => undefined,
    adapt: (command) => ({ ...command, env: withGatewayNetwork(command.env, variables) }),
    close: async () => undefined,
  };
}
