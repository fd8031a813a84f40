import type { Sandbox, SandboxProcess } from "../process/sandbox.ts";
import { killFound } from "../process/stray-processes.ts";
import type { Terminal } from "./terminal.ts";
import type { Terminals } from "./terminals.ts";

/**
 * Commands that an agent has started in its current turn, in terminals of the gateway or by itself. Commands of earlier turns, such as a
 * development server, and their descendants are not among them.
 */
export class TurnCommands {
  readonly #terminals: Terminals;
  readonly #sandbox: Sandbox;
  readonly #variable: () => string | undefined;
  #earlierTerminals: ReadonlySet<Terminal> = new Set();
  #isEarlier: (id: number) => Promise<boolean> = async () => false;

  /**
   * @param variable returns the environment variable that identifies the commands which the agent runs by itself; without one they are
   * not found
   */
  constructor(terminals: Terminals, sandbox: Sandbox, variable: () => string | undefined) {
    this.#terminals = terminals;
    this.#sandbox = sandbox;
    this.#variable = variable;
  }

  /** Records the commands that are running at the start of a turn. */
  async begin(): Promise<void> {
    this.#earlierTerminals = new Set(this.#terminals.running);
    this.#isEarlier = await this.#noteProcesses();
  }

  /** Ends the commands that were started since `begin`. Returns whether any was running. */
  async kill(): Promise<boolean> {
    const terminals = this.#terminals.running.filter((terminal) => !this.#earlierTerminals.has(terminal));
    const [hadProcesses] = await Promise.all([
      killFound(
        () => this.#newProcesses(),
        (ids, signal) => this.#sandbox.signal(ids, signal),
        "SIGTERM",
      ),
      ...terminals.map((terminal) => terminal.kill()),
    ]);
    return hadProcesses || terminals.length > 0;
  }

  /** Returns whether a command of any turn is running. Without a variable, processes that have outlived their parent count as commands. */
  async isAnyRunning(): Promise<boolean> {
    if (this.#terminals.running.length > 0) return true;
    if (this.#variable() !== undefined) return (await this.#processes()).length > 0;
    return (await this.#sandbox.processes()).some(({ isOrphan }) => isOrphan);
  }

  async #processes(): Promise<SandboxProcess[]> {
    const variable = this.#variable();
    return variable === undefined ? [] : this.#sandbox.processes(variable);
  }

  async #noteProcesses(): Promise<(id: number) => Promise<boolean>> {
    if (this.#variable() !== undefined && this.#sandbox.noteProcesses !== undefined) return this.#sandbox.noteProcesses();
    const ids = new Set((await this.#processes()).map(({ id }) => id));
    return async (id) => ids.has(id);
  }

  async #newProcesses(): Promise<number[]> {
    const commands = await this.#processes();
    // Only commands count as earlier ancestors, because all of them descend from the agent.
    const earlier = new Set<number>();
    for (const { id } of commands) if (await this.#isEarlier(id)) earlier.add(id);
    return commands.filter(({ id, ancestors }) => ![id, ...ancestors].some((one) => earlier.has(one))).map(({ id }) => id);
  }
}
