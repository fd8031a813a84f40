import { fileURLToPath } from "node:url";
import type { HostKeeper } from "../../sessions/hosting/agent-hosts.ts";
import type { HostLink } from "../../sessions/hosting/host-link.ts";
import type { HostSockets } from "../../sessions/hosting/host-sockets.ts";
import type { Membership } from "../membership/membership.ts";
import { deadlineAt, type HostGuardSettings } from "./guard-protocol.ts";
import { hostMarker, killProcessesOf, MARKER } from "./guarded-processes.ts";

const PROGRAM = fileURLToPath(new URL("./guarded-host-entry.js", import.meta.url));

export interface GuardedHostsOptions {
  readonly sockets: HostSockets;
  readonly filesDir: string;
  readonly takeoverMs: number;
  readonly membership: Membership;
  /** See the column of the table `gateways`. */
  readonly lineage: string;
  /** Hosts of the former gateway in which this one owns the sessions of all agents, by the name of the socket. */
  readonly inherited: ReadonlyMap<string, HostLink>;
}

/** The agent hosts of a gateway in a cluster. Each has its own guard, which lets its agents work only for as long as this permits. */
export class GuardedHosts implements HostKeeper {
  readonly sockets: HostSockets;
  readonly inherited: ReadonlyMap<string, HostLink>;
  readonly #options: GuardedHostsOptions;
  readonly #links = new Set<HostLink>();
  /** Sessions that may still have an agent of the former gateway. */
  readonly #continued: Set<string>;
  #state: "serving" | "handed over" | "ended" = "serving";

  constructor(options: GuardedHostsOptions) {
    this.#options = options;
    this.sockets = options.sockets;
    this.inherited = options.inherited;
    this.#continued = new Set([...options.inherited.values()].flatMap(({ former }) => [...former.keys()]));
    for (const [name, link] of options.inherited) this.started(name, link);
    options.membership.onConfirmed(() => {
      for (const link of this.#links) this.#permit(link);
    });
  }

  /** Whether hosts wait for the next gateway on this data folder. */
  get areHandedOver(): boolean {
    return this.#state === "handed over";
  }

  launchOf(name: string): ReturnType<HostKeeper["launchOf"]> {
    const { filesDir, takeoverMs, lineage } = this.#options;
    const marker = hostMarker(lineage, name);
    const settings: HostGuardSettings = { id: `${marker}/agents`, takeoverMs };
    return { program: PROGRAM, args: [filesDir, JSON.stringify(settings)], env: { [MARKER]: marker } };
  }

  started(name: string, link: HostLink): void {
    this.#links.add(link);
    this.#permit(link);
    void link.closed.then(() => {
      this.#links.delete(link);
      // Its guard may have been killed with it.
      if (!this.areHandedOver) killProcessesOf(hostMarker(this.#options.lineage, name));
    });
  }

  leave(): void {
    if (this.#state === "serving" && this.#links.size > 0) this.#state = "handed over";
  }

  /** Ends the agent that the former gateway has started for a session, if it still runs. Resolves with whether it is known to have ended. */
  async endInherited(sessionId: string): Promise<boolean> {
    if (!this.#continued.has(sessionId)) return true;
    await Promise.all([...this.inherited.values()].map((link) => link.endAgent(sessionId)));
    if (this.areHandedOver) return false;
    this.#continued.delete(sessionId);
    return true;
  }

  /** Ends all agent hosts with their agents. They are killed before this returns. */
  async end(): Promise<void> {
    const hasHosts = this.#links.size > 0 || this.areHandedOver;
    this.#state = "ended";
    for (const link of this.#links) link.send({ type: "end" });
    if (hasHosts) killProcessesOf(hostMarker(this.#options.lineage));
    await Promise.all([...this.#links].map(({ closed }) => closed));
  }

  #permit(link: HostLink): void {
    const { worksUntil } = this.#options.membership;
    if (this.#state === "ended") link.send({ type: "end" });
    else if (Number.isFinite(worksUntil)) link.send({ type: "permit", ...deadlineAt(worksUntil) });
  }
}
