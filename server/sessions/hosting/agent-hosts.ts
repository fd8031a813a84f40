import { spawn } from "node:child_process";
import { resolve } from "node:path";
import type { Duplex } from "node:stream";
import { fileURLToPath } from "node:url";
import type { AgentConfig, HostedAgent, HostedProcesses } from "../../../generated/gateway/types.ts";
import type { Podium } from "../../agents/podium/podium.ts";
import type { Isolation } from "../../agents/process/isolation.ts";
import { ALLOCATOR, HEAP_FLAGS } from "../../core/config/memory.ts";
import { podiumVariables } from "../../core/config/podium.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { ownVersion } from "../../core/util/own-version.ts";
import type { HostLink } from "./host-link.ts";
import { portsSocket } from "./host-protocol.ts";
import { HostSockets, KEPT } from "./host-sockets.ts";
import { openTunnel } from "./port-tunnel.ts";
import type { ProcessLink, ProcessListener } from "./process-link.ts";
import { entryDigest, isolationDigest } from "./start-digests.ts";

const PROGRAM = fileURLToPath(new URL("./host-entry.js", import.meta.url));

/** In a cluster: decides which agent hosts a gateway has, and for how long their agents work. */
export interface HostKeeper {
  readonly sockets: HostSockets;
  /** Hosts of former gateways that this one continues, by the name of the socket. */
  readonly inherited: ReadonlyMap<string, HostLink>;
  /** Returns the program, its arguments after the socket, and further variables for a new agent host. */
  launchOf(name: string): { readonly program: string; readonly args: readonly string[]; readonly env: Readonly<Record<string, string>> };
  /** Called before a new agent host gets an agent. */
  started(name: string, link: HostLink): void;
  /** Called before the agents are left to the next gateway. */
  leave(): void;
}

/** An agent that has outlived the gateway which started it. */
export interface FormerAgent {
  readonly link: HostLink;
  readonly agent: HostedAgent;
}

/**
 * The processes that run agents outside of the gateway. A gateway starts a new one with its first agent, so that new agents always
 * run its own version. Hosts of former gateways only end what they have begun, except for the agents that join their terminals.
 */
export class AgentHosts {
  /** Null if no agents run on Podium. */
  readonly podium: Podium | null;
  readonly #dataDir: string;
  readonly #sockets: HostSockets;
  readonly #keeper: HostKeeper | undefined;
  readonly #logger: Logger | undefined;
  /** Sessions that have taken their agents, until `discardRest`. */
  readonly #taken = new Set<string>();
  /** By the name of the socket. */
  readonly #links = new Map<string, HostLink>();
  readonly #onProcesses: ProcessListener;
  readonly #version = ownVersion();
  #own: Promise<HostLink> | null = null;
  #isTakingOver = true;

  /** @param onProcesses receives everything that agent hosts report about processes */
  constructor(dataDir: string, onProcesses: ProcessListener, podium: Podium | null = null, keeper?: HostKeeper, logger?: Logger) {
    this.#onProcesses = onProcesses;
    this.#logger = logger;
    this.podium = podium;
    this.#dataDir = resolve(dataDir);
    this.#keeper = keeper;
    this.#sockets = keeper?.sockets ?? new HostSockets(dataDir);
    for (const [name, link] of keeper?.inherited ?? []) this.#add(name, link);
  }

  /** Connects to the agent hosts that former gateways have left. */
  async reconnect(): Promise<void> {
    if (this.#keeper === undefined) await Promise.all((await this.#sockets.names()).map((name) => this.#open(name)));
  }

  /** Number of agents of former gateways that sessions may still take at this start. */
  get untakenAgents(): number {
    return this.#isTakingOver ? this.#links.values().reduce((sum, { former }) => sum + former.size, 0) : 0;
  }

  /** Whether the agent of a session has outlived its gateway. */
  has(sessionId: string): boolean {
    return this.#linkOf(sessionId) !== undefined;
  }

  /** Like `has`, but until `discardRest` also if the session has taken the agent, because it may still be loading. */
  hasInherited(sessionId: string): boolean {
    return this.has(sessionId) || this.#taken.has(sessionId);
  }

  /**
   * Returns the agent of a session that has outlived its gateway, once; null if there is none.
   *
   * An agent that has started with another entry, or with other rules for its sandbox, is outdated.
   */
  take(sessionId: string, entry: AgentConfig | null, isolation: Isolation | undefined): FormerAgent | null {
    const link = this.#linkOf(sessionId);
    const agent = link?.former.get(sessionId);
    if (link === undefined || agent === undefined) return null;
    link.former.delete(sessionId);
    this.#taken.add(sessionId);
    // Other agent hosts can only have the remains of earlier agents.
    this.discard(sessionId);
    const isCurrent = entry !== null && agent.entry === entryDigest(entry, process.env) && agent.isolation === isolationDigest(isolation);
    return { link, agent: isCurrent ? agent : { ...agent, isOutdated: true } };
  }

  /** Ends the agent of a session that does not continue with it. No-op if there is none. */
  discard(sessionId: string): void {
    for (const link of this.#links.values()) link.discard(sessionId);
  }

  /** Ends the agents that no session has taken. */
  discardRest(): void {
    this.#isTakingOver = false;
    this.#taken.clear();
    for (const link of this.#links.values()) for (const sessionId of link.former.keys()) link.discard(sessionId);
  }

  /** Whether the last requests of agents to a service have failed. */
  isUnavailable(url: string): boolean {
    return [...this.#links.values()].some(({ unavailable }) => unavailable.has(url));
  }

  /** The processes of all sessions that have any. */
  get processes(): HostedProcesses[] {
    return [...this.#links.values()].flatMap(({ processes }) => [...processes.sessions.values()]);
  }

  /** The sessions that have an agent or processes in an agent host. */
  get sessionIds(): Set<string> {
    return new Set(this.#links.values().flatMap(({ sessionIds }) => sessionIds));
  }

  /** Whether a session has an agent without a sandbox. */
  isUnisolated(sessionId: string): boolean {
    return this.#links.values().some((link) => link.isUnisolated(sessionId));
  }

  /** Returns the ports on which the programs of a session listen. Never rejects. */
  async portsOf(sessionId: string): Promise<number[]> {
    const asking = this.#hosting(sessionId).map(([, { processes }]) => processes.call(sessionId, "ports").catch(() => []));
    return (await Promise.all(asking)).flat();
  }

  /** Whether the programs of a session share their ports with those of other sessions. Never rejects. */
  async usesMachineNetwork(sessionId: string): Promise<boolean> {
    const asking = this.#hosting(sessionId).map(([, { processes }]) => processes.call(sessionId, "usesMachineNetwork").catch(() => false));
    return (await Promise.all(asking)).includes(true);
  }

  /** Connects to one of these ports. Returns null for any other. */
  async connect(sessionId: string, port: number): Promise<Duplex | null> {
    for (const [name] of this.#hosting(sessionId)) {
      const connection = await openTunnel(portsSocket(this.#sockets.pathOf(name)), sessionId, port);
      if (connection !== null) return connection;
    }
    return null;
  }

  /** Returns the connection to the processes of a session; undefined if it has none. */
  processesOf(sessionId: string): ProcessLink | undefined {
    return this.#withProcesses(sessionId)?.processes;
  }

  /** Returns the connection for a new process: to the agent host of the session's other processes, else to that of its agent. */
  async forProcess(sessionId: string, hasAgent: boolean, isAgent = false): Promise<ProcessLink> {
    const ofAgent = this.#links.values().find((link) => hasAgent && link.isListening(sessionId));
    const link = this.#withProcesses(sessionId) ?? ofAgent ?? (await this.own());
    // An older host would start it without the key proxy.
    if (isAgent && link.version !== this.#version)
      throw new GatewayError("INVALID_STATE", "The session has terminals from before an upgrade. Close them first.");
    return link.processes;
  }

  /**
   * Returns the agent host for new agents. Starts it if there is none.
   *
   * @param agent starts beside the processes of its session instead, unless their host has another version or other variables for it
   */
  own(agent?: { readonly sessionId: string; readonly entry: AgentConfig }): Promise<HostLink> {
    const link = agent && this.#withProcesses(agent.sessionId);
    const digest = agent && link?.version === this.#version ? entryDigest(agent.entry, process.env) : null;
    if (agent && link && link.processes.sessions.get(agent.sessionId)?.entry === digest) return Promise.resolve(link);
    if (this.#own === null) {
      const starting = this.#start();
      this.#own = starting;
      const forget = () => {
        if (this.#own === starting) this.#own = null;
      };
      starting.then(({ closed }) => closed.then(forget), forget);
    }
    return this.#own;
  }

  /** Ends the processes of a session. Resolves when they have exited. Never rejects. */
  async endProcesses(sessionId: string): Promise<void> {
    const ending = this.processesOf(sessionId)?.call(sessionId, "end");
    await ending?.catch(() => this.#logger?.warn("ending the processes of a session failed"));
  }

  /** Ends all agent hosts, which kill the agents and processes that are left. */
  close(): void {
    for (const link of this.#links.values()) link.send({ type: "end" });
  }

  /** Leaves the agents to the next gateway. */
  leave(): void {
    this.#keeper?.leave();
    for (const link of this.#links.values()) link.leave();
  }

  #hosting(sessionId: string): [name: string, link: HostLink][] {
    const has = (link: HostLink) => link.processes.sessions.has(sessionId) || link.isListening(sessionId);
    return [...this.#links].filter(([, link]) => has(link));
  }

  #withProcesses(sessionId: string): HostLink | undefined {
    return this.#links.values().find(({ processes }) => processes.sessions.has(sessionId));
  }

  #linkOf(sessionId: string): HostLink | undefined {
    const links = [...this.#links.values()].filter(({ former }) => former.has(sessionId));
    return links.find(({ former }) => former.get(sessionId)?.isRunning) ?? links.at(-1);
  }

  async #open(name: string): Promise<HostLink | null> {
    const link = await this.#sockets.open(name);
    if (link === null) return null;
    this.#add(name, link);
    // The host has named these in its greeting.
    for (const hosted of link.processes.sessions.values()) this.#onProcesses(hosted);
    return link;
  }

  /** Returns an agent host that somebody else has started for all gateways of the data folder; null if there is none of this version. */
  async #kept(): Promise<HostLink | null> {
    for (const name of await this.#sockets.names()) {
      if (!name.startsWith(KEPT)) continue;
      const link = this.#links.get(name) ?? (await this.#open(name));
      if (link !== null) return link;
    }
    return null;
  }

  async #start(): Promise<HostLink> {
    // Such an agent host has no guard.
    const kept = this.#keeper === undefined ? await this.#kept() : null;
    if (kept !== null) return kept;
    const name = await this.#sockets.newName();
    const launch = this.#keeper?.launchOf(name) ?? { program: PROGRAM, args: [this.#dataDir], env: {} };
    const env = { ...ALLOCATOR, ...process.env, ...podiumVariables(this.podium?.config), ...launch.env };
    const args = [...HEAP_FLAGS, launch.program, this.#sockets.pathOf(name), ...launch.args];
    const host = spawn(process.execPath, args, { env, stdio: ["ignore", "pipe", "ignore"], detached: true });
    await new Promise<void>((listening, reject) => {
      host.once("error", reject);
      host.once("exit", (code) => reject(new Error(`The agent host exited with code ${code}.`)));
      host.stdout.once("data", () => listening());
    });
    host.stdout.destroy();
    host.unref();
    const link = await this.#open(name);
    if (link === null) throw new Error("The agent host does not answer.");
    this.#keeper?.started(name, link);
    return link;
  }

  #add(name: string, link: HostLink): void {
    this.#links.set(name, link);
    link.processes.listener = this.#onProcesses;
    void link.closed.then(() => this.#links.delete(name));
  }
}
