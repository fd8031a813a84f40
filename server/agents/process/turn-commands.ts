import { parentOf } from "./process-table.ts";
import { findMarked, killFound } from "./stray-processes.ts";
import type { Terminal } from "./terminal.ts";
import type { Terminals } from "./terminals.ts";

/**
 * Commands that an agent has started in its current turn, in terminals of the gateway or by itself. Commands of earlier turns, such as a
 * development server, and their descendants are not among them.
 */
export class TurnCommands {
  readonly #terminals: Terminals;
  readonly #agentId: string;
  readonly #variable: () => string | undefined;
  #earlierTerminals: ReadonlySet<Terminal> = new Set();
  #earlierProcesses: ReadonlySet<number> = new Set();

  /**
   * @param agentId see `markEnvironment`
   * @param variable returns the environment variable that identifies the commands which the agent runs by itself; without one they are
   * not found
   */
  constructor(terminals: Terminals, agentId: string, variable: () => string | undefined) {
    this.#terminals = terminals;
    this.#agentId = agentId;
    this.#variable = variable;
  }

  /** Records the commands that are running at the start of a turn. */
  async begin(): Promise<void> {
    this.#earlierTerminals = new Set(this.#terminals.running);
    this.#earlierProcesses = new Set(await this.#processes());
  }

  /** Ends the commands that were started since `begin`. Returns whether any was running. */
  async kill(): Promise<boolean> {
    const terminals = this.#terminals.running.filter((terminal) => !this.#earlierTerminals.has(terminal));
    const [hadProcesses] = await Promise.all([
      killFound(() => this.#newProcesses(), "SIGTERM"),
      ...terminals.map((terminal) => terminal.kill()),
    ]);
    return hadProcesses || terminals.length > 0;
  }

  /** Returns whether a command of any turn is running. Without a variable, processes that have outlived their parent count as commands. */
  async isAnyRunning(): Promise<boolean> {
    if (this.#terminals.running.length > 0) return true;
    if (this.#variable() !== undefined) return (await this.#processes()).length > 0;
    const ids = await findMarked(this.#agentId);
    const parents = await Promise.all(ids.map(parentOf));
    return parents.some((parent) => parent !== null && parent !== process.pid && !ids.includes(parent));
  }

  async #processes(): Promise<number[]> {
    const variable = this.#variable();
    return variable === undefined ? [] : findMarked(this.#agentId, variable);
  }

  async #newProcesses(): Promise<number[]> {
    const ids = await this.#processes();
    const areEarlier = await Promise.all(ids.map((id) => this.#isEarlier(id)));
    return ids.filter((_, index) => !areEarlier[index]);
  }

  /** Whether a process or one of its ancestors is a command of an earlier turn. */
  async #isEarlier(id: number): Promise<boolean> {
    if (this.#earlierProcesses.has(id)) return true;
    const parent = await parentOf(id);
    return parent !== null && this.#isEarlier(parent);
  }
}
