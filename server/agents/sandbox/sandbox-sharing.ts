import type { SessionPorts } from "../process/own-ports.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { AgentEvent } from "../runtime/agent-runtime.ts";

/** Variable that the processes of terminals have. All other processes of a shared sandbox belong to the agent. */
export const TERMINAL_MARKER = "DIMINUENDO_TERMINAL";

export type SandboxRole = "agent" | "terminals";

/** The place of one `Sandbox` in a `SandboxSharing`. */
export interface SandboxShare {
  readonly sharing: SandboxSharing;
  readonly role: SandboxRole;
}

/**
 * Lets the agent and the terminals of a session run in one sandbox, if their rules and mounts are the same. Each has its own `Sandbox`, with
 * its own proxies and processes. The sandbox stays open until both are closed.
 */
export class SandboxSharing {
  /** Receives the events about the sandbox as a whole, which can outlive the agent that has opened it. */
  report: (event: AgentEvent) => void = () => undefined;
  /** The ports of the latest `Sandbox` of each role, also without isolation. */
  readonly ports = new Map<SandboxRole, SessionPorts>();
  /** Whether the latest `Sandbox` shares the network of the machine. */
  usesMachineNetwork = false;
  readonly #latest: Partial<Record<SandboxRole, Sandbox>> = {};

  /** Whether terminals have been started. */
  get hasTerminals(): boolean {
    return this.#latest.terminals !== undefined;
  }

  /** Replaces the former sandbox of a role. */
  add(role: SandboxRole, sandbox: Sandbox): void {
    this.#latest[role] = sandbox;
  }

  /** Returns the sandbox of the other role. One that was replaced has no partner. */
  partnerOf(sandbox: Sandbox): Sandbox | undefined {
    const { agent, terminals } = this.#latest;
    if (sandbox === agent) return terminals;
    return sandbox === terminals ? agent : undefined;
  }
}
