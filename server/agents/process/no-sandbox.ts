import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { McpServer } from "@agentclientprotocol/sdk";
import { recentSockets } from "./machine-sockets.ts";
import { OwnPorts, type PortSource } from "./own-ports.ts";
import { withGatewayNetwork } from "./process-environment.ts";
import { type Command, ProcessGroup, type RunningProcess } from "./process-group.ts";
import { ancestorsOf, isInSnapshot, openFiles, processSnapshot, processTable, withDescendants } from "./process-table.ts";
import type { Sandbox, SandboxProcess } from "./sandbox.ts";
import { findMarked, killStrays, markEnvironment, signalProcesses } from "./stray-processes.ts";

/** A `SandboxPart` that needs no sandbox. Every user of the machine can connect to its port. */
export interface LoopbackService {
  open(loopback: { listen(port: number, accept: (connection: Duplex) => void): Promise<number> }): Promise<void>;
  adapt?(command: Command): Command;
  adaptServer?(server: McpServer): McpServer;
  close(): Promise<void>;
}

/** Runs programs directly on the gateway's machine, with all rights of its user. Finds their processes by a variable. */
export class NoSandbox implements Sandbox {
  readonly ports = new OwnPorts(
    machinePorts(
      () => this.#mayHaveProcesses,
      () => this.#allProcesses(),
    ),
  );
  readonly #id = randomUUID();
  readonly #start: Sandbox["start"];
  /** Process IDs of the programs that are running. */
  readonly #programs = new Set<number>();
  readonly #services: readonly LoopbackService[];
  readonly #listeners: Server[] = [];
  #opened: Promise<unknown> | undefined;
  #mayHaveProcesses = false;

  constructor(start: Sandbox["start"] = (command) => ProcessGroup.start(command), ...services: LoopbackService[]) {
    this.#services = services;
    this.#start = start;
  }

  async start(given: Command): Promise<RunningProcess> {
    this.#mayHaveProcesses ||= !given.isPlain;
    if (this.#services.length > 0) {
      this.#opened ??= Promise.all(this.#services.map((service) => service.open({ listen: (port, accept) => this.#listen(port, accept) })));
      await this.#opened;
    }
    const command = this.#services.reduce((adapted, service) => service.adapt?.(adapted) ?? adapted, given);
    const program = await this.#start({ ...command, env: markEnvironment(withGatewayNetwork(command.env, process.env), this.#id) });
    this.#programs.add(program.pid);
    void program.ended.then(() => this.#programs.delete(program.pid));
    return program;
  }

  adaptServer(server: McpServer): McpServer {
    return this.#services.reduce((adapted, service) => service.adaptServer?.(adapted) ?? adapted, server);
  }

  async processes(variable?: string): Promise<SandboxProcess[]> {
    if (!this.#mayHaveProcesses) return [];
    const all = await findMarked(this.#id);
    const wanted = all.filter(({ environment }) => variable === undefined || environment.some((entry) => entry.startsWith(`${variable}=`)));
    return Promise.all(
      wanted.map(async ({ id }) => {
        const ancestors = await ancestorsOf(id);
        const [parent] = ancestors;
        return { id, ancestors, isOrphan: parent !== undefined && parent !== process.pid && !all.some((other) => other.id === parent) };
      }),
    );
  }

  async noteProcesses(): Promise<(id: number) => Promise<boolean>> {
    const snapshot = await processSnapshot();
    return (id) => isInSnapshot(snapshot, id);
  }

  signal(ids: readonly number[], signal: NodeJS.Signals): Promise<void> {
    return signalProcesses(ids, signal);
  }

  async close(): Promise<void> {
    if (this.#mayHaveProcesses || this.#programs.size > 0) await killStrays(this.#id);
    await this.#opened?.catch(() => undefined);
    this.#opened = undefined;
    for (const listener of this.#listeners.splice(0)) listener.close();
    for (const service of this.#services) await service.close();
  }

  async #listen(port: number, accept: (connection: Duplex) => void): Promise<number> {
    const listener = createServer({ noDelay: true }, accept).on("error", () => undefined);
    this.#listeners.push(listener);
    await once(listener.listen(port, "127.0.0.1"), "listening");
    return (listener.address() as AddressInfo).port;
  }

  /** The variable alone would miss servers that overwrite it with their title, and programs whose environment macOS hides. */
  async #allProcesses(): Promise<number[]> {
    const [marked, table] = await Promise.all([findMarked(this.#id), processTable()]);
    return [...withDescendants(table, [...this.#programs, ...marked.map(({ id }) => id)])];
  }
}

/**
 * Returns the network of the gateway's machine.
 *
 * @param processes returns the IDs of the processes whose ports count
 */
function machinePorts(hasProcesses: () => boolean, processes: () => Promise<number[]>): PortSource {
  return {
    socketTable: async () => (hasProcesses() ? recentSockets() : ""),
    async ownSockets(sockets) {
      const ids = await processes();
      const open = new Set((await Promise.all(ids.map(openFiles))).flat());
      return sockets.filter(({ id, processId = 0 }) => ids.includes(processId) || open.has(`socket:[${id}]`)).map(({ id }) => id);
    },
    connect(port, address) {
      // `lsof` does not show whether another user listens on the other address.
      if (address === "::1") return connectToPort(address, port);
      return connectToPort("127.0.0.1", port).catch(() => connectToPort("::1", port));
    },
  };
}

async function connectToPort(host: string, port: number): Promise<Socket> {
  const socket = connect({ host, port, allowHalfOpen: true, noDelay: true });
  await once(socket, "connect");
  return socket.on("error", () => undefined);
}
