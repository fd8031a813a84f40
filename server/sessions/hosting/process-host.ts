import type { Duplex } from "node:stream";
import type { HostedProcesses, HostProcessCall, HostProcessResult } from "../../../generated/gateway/types.ts";
import type { SandboxSharing } from "../../agents/sandbox/sandbox-sharing.ts";
import { callOutcome } from "./calls.ts";
import { type GatewayChannel, type ProcessMethods, SessionTerminals } from "./session-terminals.ts";

/** The processes of all sessions of an agent host. */
export class ProcessHost {
  readonly #gateway: GatewayChannel;
  readonly #sessions = new Map<string, SessionTerminals>();

  constructor(gateway: GatewayChannel) {
    this.#gateway = gateway;
  }

  get all(): HostedProcesses[] {
    return [...this.#sessions.values()].flatMap(({ summary }) => (summary.items.length > 0 ? [summary] : []));
  }

  get isEmpty(): boolean {
    return !this.#sessions.values().some(({ isInUse }) => isInUse);
  }

  sharingOf(sessionId: string): SandboxSharing {
    return this.#of(sessionId).sharing;
  }

  /** See `SessionTerminals`. */
  async connect(sessionId: string, port: number): Promise<Duplex | null> {
    return this.#sessions.get(sessionId)?.connect(port) ?? null;
  }

  /** Never rejects. */
  async answer({ sessionId, id, method, args }: HostProcessCall): Promise<HostProcessResult> {
    const terminals = this.#of(sessionId);
    const outcome = await callOutcome(async () => Reflect.apply(terminals[method as keyof ProcessMethods], terminals, args));
    return { type: "process_result", sessionId, id, outcome };
  }

  /** Begins to end all processes, as no gateway needs them any more. */
  endAll(): void {
    for (const terminals of this.#sessions.values()) if (terminals.summary.items.length > 0) void terminals.end();
  }

  /** Drops the sessions that have neither processes nor an agent. */
  removeUnused(hasAgent: (sessionId: string) => boolean): void {
    for (const [sessionId, { isInUse }] of this.#sessions) if (!isInUse && !hasAgent(sessionId)) this.#sessions.delete(sessionId);
  }

  #of(sessionId: string): SessionTerminals {
    const terminals = this.#sessions.get(sessionId) ?? new SessionTerminals(sessionId, this.#gateway);
    this.#sessions.set(sessionId, terminals);
    return terminals;
  }
}
