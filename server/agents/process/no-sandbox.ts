import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { OwnPorts, type PortSource } from "./own-ports.ts";
import { withGatewayNetwork } from "./process-environment.ts";
import { type Command, ProcessGroup, type RunningProcess } from "./process-group.ts";
import { ancestorsOf, openFiles, readProcAsync } from "./process-table.ts";
import type { Sandbox, SandboxProcess } from "./sandbox.ts";
import { sharedRead } from "./shared-read.ts";
import { findMarked, killStrays, markEnvironment, signalProcesses } from "./stray-processes.ts";

/** Runs programs directly on the gateway's machine, with all rights of its user. Finds their processes by a variable. */
export class NoSandbox implements Sandbox {
  readonly ports = new OwnPorts(
    machinePorts(
      () => this.#mayHaveProcesses,
      async () => (await findMarked(this.#id)).map(({ id }) => id),
    ),
  );
  readonly #id = randomUUID();
  readonly #start: Sandbox["start"];
  #mayHaveProcesses = false;

  constructor(start: Sandbox["start"] = (command) => ProcessGroup.start(command)) {
    this.#start = start;
  }

  start(command: Command): Promise<RunningProcess> {
    this.#mayHaveProcesses = true;
    return this.#start({ ...command, env: markEnvironment(withGatewayNetwork(command.env, process.env), this.#id) });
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

  signal(ids: readonly number[], signal: NodeJS.Signals): Promise<void> {
    return signalProcesses(ids, signal);
  }

  async close(): Promise<void> {
    if (this.#mayHaveProcesses) await killStrays(this.#id);
  }
}

/** Returns the lines of listening sockets. The kernel takes milliseconds to list its sockets. */
const readListeners = sharedRead(async () => {
  const tables = await Promise.all(["tcp", "tcp6"].map((name) => readProcAsync(`net/${name}`)));
  return tables.flatMap((table) => table.split("\n").filter((line) => line.includes(" 0A "))).join("\n");
});

/**
 * Returns the network of the gateway's machine. It has no ports on systems without `/proc`.
 *
 * @param processes returns the IDs of the processes whose ports count
 */
function machinePorts(hasProcesses: () => boolean, processes: () => Promise<number[]>): PortSource {
  return {
    socketTable: async () => (hasProcesses() ? readListeners() : ""),
    async ownSockets(inodes) {
      const open = new Set((await Promise.all((await processes()).map(openFiles))).flat());
      return inodes.filter((inode) => open.has(`socket:[${inode}]`));
    },
    connect: (port) => connectToPort("127.0.0.1", port).catch(() => connectToPort("::1", port)),
  };
}

async function connectToPort(host: string, port: number): Promise<Socket> {
  const socket = connect({ host, port, allowHalfOpen: true, noDelay: true });
  await once(socket, "connect");
  return socket.on("error", () => undefined);
}
