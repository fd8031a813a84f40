import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { createServer, type Server, type Socket } from "node:net";
import type { HostCall, HostOutcome, HostPermit } from "../../../generated/gateway/types.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { ownVersion } from "../../core/util/own-version.ts";
import { type FromHost, HOST_PROTOCOL, inputMessage, portsSocket, type ToHost, takenSocket } from "./host-protocol.ts";
import { HostedSession, type HostServices } from "./hosted-session.ts";
import { JsonChannel } from "./json-channel.ts";
import { createTunnelServer } from "./port-tunnel.ts";
import { ProcessHost } from "./session-terminals.ts";

/** In a cluster: lets the agents of an agent host work only while no other gateway can have taken their sessions over. */
export interface HostGuard {
  permit(until: Omit<HostPermit, "type">): void;
  /** Stops all work until the next permit. */
  hold(): void;
  /** Kills all processes, and stops all other work permanently. */
  end(): void;
}

export interface AgentHostOptions {
  /** Path of the socket. */
  readonly socket: string;
  /** Folder with the files of sessions: the data folder of the gateway, or `FILES_DIR`. */
  readonly dataDir: string;
  readonly services: HostServices;
  readonly guard?: HostGuard;
  /** Whether the agent host waits for the next gateway when it has no agents. */
  readonly isKept: boolean;
  /** Time in ms for which agents are kept running without a gateway. */
  readonly waitMs: number;
  /** Called when the agent host has ended. */
  readonly onDone: () => void;
}

/** Interval of checks whether the agent host is still needed, in ms. */
export const CHECK_MS = 250;
/** Time in which the first gateway has to connect, in ms. */
const FIRST_MS = 10_000;

/** Runs agents for one gateway after another. They outlive a gateway that is killed or replaced. */
export class AgentHost {
  readonly #options: AgentHostOptions;
  readonly #sessions = new Map<string, HostedSession>();
  readonly #processes = new ProcessHost({
    send: (message) => this.#gateway?.send(message),
    drained: async () => this.#gateway?.drained(),
  });
  readonly #version = ownVersion();
  readonly #server: Server;
  readonly #takenServer: Server;
  readonly #portsServer = createTunnelServer((sessionId, port) => this.#processes.connect(sessionId, port));
  readonly #checks: NodeJS.Timeout;
  #gateway: JsonChannel<FromHost, ToHost> | null = null;
  /** Time at which the agents end unless a gateway connects. */
  #deadline = performance.now() + FIRST_MS;
  /** Unavailable services that the gateway knows of. */
  #reported: readonly string[] = [];
  /** Whether the gateway has ended all agents. */
  #isOver = false;
  /** Whether the agent host takes no gateway any more. */
  #isStopped = false;

  constructor(options: AgentHostOptions) {
    this.#options = options;
    this.#server = createServer((socket) => this.#connect(socket));
    this.#takenServer = createServer((socket) => {
      new JsonChannel<never, ToHost>(socket, (messages) => {
        for (const message of messages) this.#receive(message);
      });
    });
    this.#checks = setInterval(() => this.#check(), CHECK_MS);
  }

  listen(): Promise<void> {
    const { socket } = this.#options;
    return new Promise((resolve, reject) => {
      this.#server.once("error", reject);
      this.#takenServer.once("error", reject);
      this.#portsServer.once("error", reject);
      this.#portsServer.listen(portsSocket(socket), () =>
        this.#takenServer.listen(takenSocket(socket), () => this.#server.listen(socket, resolve)),
      );
    });
  }

  /**
   * Ends the agent host. Supervisors signal all processes of a service at once, and a connected gateway needs its agents until it has ended
   * their turns. It does not do that for its own host.
   */
  end(): void {
    if (this.#gateway !== null && !this.#options.isKept) return;
    this.#isStopped = true;
    this.#deadline = performance.now();
    this.#gateway?.end();
  }

  /** Adds an entry about the whole agent host to the log of the gateway, if it has an agent. */
  warn(message: string): void {
    const [sessionId] = this.#sessions.keys();
    if (sessionId !== undefined) this.#gateway?.send({ type: "warn", sessionId, message });
  }

  #connect(socket: Socket): void {
    if (this.#isStopped) {
      socket.destroy();
      return;
    }
    this.#isOver = false;
    // The gateway is about to declare the former one gone, whose permit then protects nothing.
    this.#options.guard?.hold();
    // Only the latest gateway counts: it has the lock of the data folder. It reports which agents it takes over.
    this.#gateway?.end();
    for (const session of this.#sessions.values()) session.detach();
    const gateway = new JsonChannel<FromHost, ToHost>(socket, (messages) => {
      if (this.#gateway !== gateway) return;
      for (const message of messages) this.#receive(message);
    });
    this.#gateway = gateway;
    this.#reported = [];
    const agents = [...this.#sessions.values()].map(({ summary }) => summary);
    gateway.send({
      type: "hello",
      protocol: HOST_PROTOCOL,
      agents,
      version: this.#version,
      processes: this.#processes.all,
    });
    void gateway.closed.then(() => {
      if (this.#gateway !== gateway) return;
      this.#gateway = null;
      this.#removeUnused();
      const isUnused = this.#isOver || this.#isStopped || (this.#sessions.size === 0 && this.#processes.isEmpty);
      this.#deadline = performance.now() + (isUnused ? 0 : this.#options.waitMs);
      for (const session of this.#sessions.values()) session.detach();
      this.#check();
    });
  }

  #receive(message: ToHost): void {
    if (message.type === "permit") {
      this.#options.guard?.permit({ monotonic: message.monotonic, wall: message.wall });
      return;
    }
    if (message.type === "end") {
      this.#isOver = true;
      this.#options.guard?.end();
      this.#gateway?.end();
      return;
    }
    if (message.type === "process_call") {
      const gateway = this.#gateway;
      void this.#processes.answer(message).then((result) => gateway?.sendSoon(result));
      return;
    }
    const { sessionId } = message;
    const session = this.#sessions.get(sessionId);
    if (message.type !== "start") {
      if (session !== undefined) session.receive(message);
      else if (message.type === "call")
        this.#gateway?.send({ type: "result", sessionId, id: message.id, outcome: outcomeWithout(message) });
      return;
    }
    const started =
      session ??
      new HostedSession({
        sessionId,
        order: message,
        layout: new Layout(this.#options.dataDir),
        services: this.#options.services,
        sharing: this.#processes.sharingOf(sessionId),
        send: (sent) => this.#gateway?.sendSoon(sent),
        sendInput: (n, json) => this.#gateway?.sendJsonSoon(inputMessage(sessionId, n, json)),
      });
    this.#sessions.set(sessionId, started);
    started.start(message);
  }

  #check(): void {
    this.#removeUnused();
    if (this.#gateway !== null) {
      this.#reportHealth();
      return;
    }
    // Without its socket no gateway can find the agent host.
    const isLost = !existsSync(this.#options.socket);
    if (performance.now() < this.#deadline && !isLost) return;
    const running = [...this.#sessions.values()].filter(({ isRunning }) => isRunning);
    const { guard } = this.#options;
    // Agents that are held cannot end in order.
    if (guard !== undefined) guard.end();
    else for (const session of running) session.kill();
    this.#processes.endAll();
    if (guard === undefined && (running.length > 0 || !this.#processes.isEmpty)) return;
    this.#sessions.clear();
    if (!this.#options.isKept || this.#isStopped || isLost) void this.#close();
  }

  #reportHealth(): void {
    const { models, podium } = this.#options.services;
    const unavailable = [...models.unavailable, ...(podium === null || podium.isAvailable ? [] : [podium.url])];
    if (unavailable.join("\n") === this.#reported.join("\n")) return;
    this.#reported = unavailable;
    this.#gateway?.send({ type: "health", unavailable });
  }

  #removeUnused(): void {
    for (const [sessionId, session] of this.#sessions) if (!session.isInUse) this.#sessions.delete(sessionId);
    this.#processes.removeUnused((sessionId) => this.#sessions.has(sessionId));
  }

  async #close(): Promise<void> {
    clearInterval(this.#checks);
    this.#server.close();
    this.#takenServer.close();
    this.#portsServer.close();
    await rm(this.#options.socket, { force: true });
    this.#options.onDone();
  }
}

/** Returns the result of a call about an agent that has ended. It has no output left to flush. */
function outcomeWithout({ method }: HostCall): HostOutcome {
  return method === "flush" ? {} : { error: { kind: "agent", code: "AGENT_FAILED", message: "The agent has ended.", isSafe: true } };
}
