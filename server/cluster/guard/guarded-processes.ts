import { processEnvironmentSync, processTableSync, withDescendants } from "../../agents/process/process-table.ts";

/** Environment variable that identifies the gateway or agent host for which a process works. A value includes those below it, as a path does. */
export const MARKER = "DIMINUENDO_GUARD";
/** Maximum number of searches. A process that is forked during one search is found by the next. */
const ROUNDS = 10;

/**
 * The processes that work for the sessions of a gateway: its process groups, processes that have the marker, and the descendants of all
 * these. Synchronous, so that signals cannot overtake each other.
 */
export class GuardedProcesses {
  readonly groups = new Set<number>();
  readonly #marker: string;
  readonly #spared: readonly string[];

  /** @param spared markers below it that do not count */
  constructor(marker: string, spared: readonly string[] = []) {
    this.#marker = marker;
    this.#spared = spared;
  }

  /** Stops all processes. Returns the IDs that the search has found. */
  hold(): Set<number> {
    this.#signal("SIGSTOP", []);
    const stopped = new Set<number>();
    for (let round = 0; round < ROUNDS; round++) {
      const found = [...this.#find()].filter((id) => !stopped.has(id));
      if (found.length === 0) break;
      for (const id of found) {
        send(id, "SIGSTOP");
        stopped.add(id);
      }
    }
    return stopped;
  }

  resume(): void {
    // Children first: a shell with job control would notice a child that is still stopped.
    this.#signal("SIGCONT", [...this.#find()].reverse());
  }

  /** Kills all processes. Stops them first, because a child whose parent has ended is no longer found by it. */
  kill(): void {
    this.#signal("SIGKILL", this.hold());
  }

  #signal(signal: NodeJS.Signals, ids: Iterable<number>): void {
    for (const id of ids) send(id, signal);
    for (const group of this.groups) send(-group, signal);
  }

  #find(): Set<number> {
    const all = processTableSync();
    const isMarker = (variable: string) => includes(this.#marker, variable) && !this.#spared.some((spared) => includes(spared, variable));
    // Each guarded group has a session of the same ID, which also contains the jobs of its shells.
    const roots = all.filter((row) => this.groups.has(row.session) || processEnvironmentSync(row).some(isMarker)).map(({ id }) => id);
    return withDescendants(all, roots);
  }
}

/** Returns the marker of an agent host by the name of its socket; without a name, that of all hosts of a lineage of gateways. */
export function hostMarker(lineage: string, name?: string): string {
  return name === undefined ? `hosts/${lineage}` : `hosts/${lineage}/${name}`;
}

/** Kills what a gateway or an agent host has on this machine. See `GuardedProcesses`. @param marker ID of the gateway, or a `hostMarker` */
export function killProcessesOf(marker: string, spared?: readonly string[]): void {
  new GuardedProcesses(marker, spared).kill();
}

/** Whether an entry of an environment is a marker, or one below it. */
function includes(marker: string, variable: string): boolean {
  return `${variable}/`.startsWith(`${MARKER}=${marker}/`);
}

function send(id: number, signal: NodeJS.Signals): void {
  try {
    process.kill(id, signal);
  } catch {
    // The process has ended, or belongs to another user.
  }
}
