import { resolve } from "node:path";
import type { AgentConfig, AgentSandbox, SandboxException } from "../../../../generated/gateway/types.ts";
import type { RepositoryRoot } from "../../../core/config/repository-roots.ts";
import type { SandboxConfig } from "../../../core/config/sandbox.ts";
import { parseSize } from "../../../core/config/sizes.ts";
import { sharesNetwork } from "../../../core/security/host-rules.ts";
import { sandboxSettings, startsPrograms } from "../../entry-sandbox.ts";
import { sharesNamedFolder } from "../../home/home-plan.ts";
import type { Isolation, Launcher } from "../../process/isolation.ts";
import { blockedMessage, EXCEPTIONS, EXEMPTIONS, type Explanation, OFF } from "./explanations.ts";
import type { SandboxSupport } from "./sandbox-support.ts";

/** Default of `SANDBOX_DISK_RESERVE`: a number of bytes, and the largest share of the file system. */
const DISK_RESERVE = { bytes: 1024 ** 3, share: 0.1 };

export interface SandboxPolicyOptions {
  readonly config: SandboxConfig;
  readonly devMode: boolean;
  readonly support: SandboxSupport;
  /** The agent catalogue, which may grow. */
  readonly catalogue: { readonly entries: ReadonlyMap<string, AgentConfig> };
  /** Types of the agents that start `docker` or `podman`. */
  readonly containerAgents: readonly string[];
  /** Paths of the gateway's data and secrets. */
  readonly hidden: readonly string[];
  readonly repositoryRoots: readonly RepositoryRoot[];
  /** Size in bytes of the file system that has the workspaces. */
  readonly diskSize: number;
}

/** Decides whether and how the programs of each agent are isolated. Pure. */
export class SandboxPolicy {
  readonly support: SandboxSupport;
  readonly #options: SandboxPolicyOptions;
  /** Null if all programs run without a sandbox. */
  readonly #launcher: Launcher | null;

  constructor(options: SandboxPolicyOptions) {
    this.#options = options;
    this.support = options.support;
    const { launcher, failure } = options.support;
    this.#launcher = failure === null || options.devMode ? launcher : { kind: "unavailable", message: blockedMessage(failure) };
  }

  /**
   * Returns the rules of an agent's sandbox; undefined if its programs run without one. In production, a machine that cannot start a
   * sandbox still has rules, whose launcher rejects every program.
   *
   * @param sessionHosts the hosts to which a session is restricted. With them, the result is also undefined for an agent on another machine.
   * @param tenantId the tenant whose repository roots need not be hidden. Without it, those of all tenants are.
   */
  isolationOf(agentType: string, sessionHosts?: readonly string[], tenantId?: string): Isolation | undefined {
    const isolation = this.#isolationOf(agentType, tenantId);
    if (isolation === undefined || sessionHosts === undefined) return isolation;
    if (this.#options.catalogue.entries.get(agentType)?.runtime === "podium") return undefined;
    // The machine's network has every host, but only the proxy can reject one.
    return { ...isolation, ...(isolation.sharesNetwork && { sharesNetwork: false, hosts: sessionHosts }), sessionHosts };
  }

  #isolationOf(agentType: string, tenantId: string | undefined): Isolation | undefined {
    const launcher = this.#launcher;
    if (launcher === null || this.#exemptionOf(agentType) !== null) return undefined;
    const { hidden, repositoryRoots, diskSize, catalogue } = this.#options;
    const ofEntry = sandboxSettings(catalogue.entries.get(agentType)) || {};
    const { hosts = ["public"], read = [], ...limits } = this.#settingsOf(agentType);
    return {
      launcher,
      read,
      hidden: [...hidden, ...rootsOfOthers(repositoryRoots, tenantId)],
      sharesNetwork: sharesNetwork(hosts),
      hosts,
      ...(ofEntry.hosts !== undefined && { hasOwnHosts: true }),
      ...(this.#options.config.mode === "required" && { isRequired: true }),
      limits: {
        processes: limits.processes,
        memory: parseSize(limits.memory) ?? 0,
        diskReserve: parseSize(limits.diskReserve ?? "") ?? Math.min(DISK_RESERVE.bytes, Math.floor(diskSize * DISK_RESERVE.share)),
      },
    };
  }

  /** Returns the state of each agent that starts programs on this machine, by agent type. */
  states(): [agentType: string, state: AgentSandbox][] {
    const agents = [...this.#options.catalogue.entries].filter(([, entry]) => startsPrograms(entry));
    return agents.map(([agentType]) => [agentType, this.stateOf(agentType)]);
  }

  /** Returns the state of an agent that starts programs on this machine. It may be one of a tenant. */
  stateOf(agentType: string): AgentSandbox {
    const entries = [...this.#options.catalogue.entries];
    const hasExempt = entries.some(([other, entry]) => startsPrograms(entry) && this.#exemptionOf(other) !== null);
    return this.#stateOf(agentType, hasExempt ? [EXCEPTIONS.exemptAgent] : []);
  }

  /** Returns the names of the settings that have no effect because programs run without the sandbox that the machine cannot start. */
  unenforcedSettings(): string[] {
    const { config, catalogue } = this.#options;
    if (this.support.failure === null || this.#launcher !== null) return [];
    const entries = [...catalogue.entries].filter(([, entry]) => sandboxSettings(entry));
    return [...config.changed, ...entries.map(([agentType]) => `"sandbox" of ${agentType}`)];
  }

  /** Returns the types of the agents that start containers in a sandbox, where that fails. */
  confinedContainerAgents(): string[] {
    return this.#options.containerAgents.filter((agentType) => this.isolationOf(agentType) !== undefined);
  }

  #stateOf(agentType: string, ofOthers: readonly SandboxException[]): AgentSandbox {
    const { config, devMode } = this.#options;
    const { failure } = this.support;
    if (config.mode === "off") return { state: "off", ...(devMode ? {} : OFF), exceptions: [] };
    const exemption = this.#exemptionOf(agentType);
    if (failure !== null && (devMode || exemption === null)) {
      const { cause, remedy } = failure;
      return { state: "unavailable", ...(!devMode && { blocksPrograms: true }), cause, remedy, exceptions: [] };
    }
    if (exemption !== null) return { state: "exempt", ...exemption, exceptions: [] };
    return { state: "active", exceptions: [...this.#exceptionsOf(agentType), ...ofOthers] };
  }

  #exceptionsOf(agentType: string): SandboxException[] {
    const { hosts } = this.#settingsOf(agentType);
    const { config, catalogue } = this.#options;
    const entry = catalogue.entries.get(agentType);
    return [
      sharesNetwork(hosts ?? []) && EXCEPTIONS.chosenNetwork,
      config.mode !== "required" && entry !== undefined && sharesNamedFolder(entry) && EXCEPTIONS.agentFolder,
    ].filter((exception) => exception !== false);
  }

  #exemptionOf(agentType: string): Explanation | null {
    const { config, catalogue, containerAgents, devMode } = this.#options;
    if (config.mode === "required") return null;
    const own = sandboxSettings(catalogue.entries.get(agentType));
    if (own === false) return EXEMPTIONS.entry;
    return devMode && own === undefined && containerAgents.includes(agentType) ? EXEMPTIONS.containers : null;
  }

  #settingsOf(agentType: string): SandboxConfig["settings"] {
    const { config, catalogue } = this.#options;
    return { ...config.settings, ...(sandboxSettings(catalogue.entries.get(agentType)) || {}) };
  }
}

/** Returns the paths of the roots that are given neither to a tenant nor to all tenants. */
function rootsOfOthers(roots: readonly RepositoryRoot[], tenantId: string | undefined): string[] {
  const own = roots.filter((root) => root.tenantId === null || root.tenantId === tenantId).map(({ path }) => resolve(path));
  return roots.map(({ path }) => resolve(path)).filter((path) => !own.includes(path));
}

/** An exemption or exception, with the agents that have it. */
interface SharedException extends Explanation {
  readonly agentTypes: readonly string[];
  /** Whether the agents have no sandbox at all. */
  readonly isExempt: boolean;
}

/** Returns each exemption and exception once. Pure. */
export function groupExceptions(policy: SandboxPolicy): SharedException[] {
  const all = policy.states().flatMap(([agentType, { state, cause = "", remedy = "", exceptions }]) => {
    const isExempt = state === "exempt";
    return (isExempt ? [{ cause, remedy }] : exceptions).map(({ cause, remedy }) => ({ agentType, isExempt, cause, remedy }));
  });
  const groups = new Map<string, SharedException>();
  for (const { agentType, ...exception } of all) {
    groups.set(exception.cause, { ...exception, agentTypes: [...(groups.get(exception.cause)?.agentTypes ?? []), agentType] });
  }
  return [...groups.values()];
}
