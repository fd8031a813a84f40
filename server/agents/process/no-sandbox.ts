import { randomUUID } from "node:crypto";
import { machinePorts } from "./machine-ports.ts";
import { OwnPorts } from "./own-ports.ts";
import { withGatewayNetwork } from "./process-environment.ts";
import { type Command, ProcessGroup, type RunningProcess } from "./process-group.ts";
import { ancestorsOf } from "./process-table.ts";
import type { Sandbox, SandboxProcess } from "./sandbox.ts";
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
