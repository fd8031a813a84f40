import type { AgentEvent, TurnOutput } from "../../runtime/agent-runtime.ts";

/** Maximum time to wait until the agent reports which tool call has started a terminal, in ms. */
const WAIT_MS = 500;
/** Maximum length of the output that waits, in UTF-16 units. */
const WAITING_UNITS = 256 * 1024;

type TerminalEvent = Extract<AgentEvent, { type: "terminal.stream" | "terminal.complete" }>;

/** A tool call that may have started a terminal. */
export interface PossibleOwner {
  readonly toolCallId: string;
  readonly input: unknown;
}

export interface TerminalOwnersOptions {
  readonly output: Pick<TurnOutput, "emit" | "ready">;
  /** Returns the open tool calls that show no terminal. */
  readonly candidates: () => readonly PossibleOwner[];
  /** Terminals of earlier turns, whose tool calls have ended. Shared by all turns of an agent. */
  readonly earlier?: Set<string>;
}

/**
 * Adds the tool call to the output of the terminals of a turn. Agents report it only after the command was started, so the first output
 * waits for that report, but no longer than `WAIT_MS`. Without a report, the only tool call that can have started the terminal is taken.
 */
export class TerminalOwners implements Pick<TurnOutput, "emit" | "ready"> {
  readonly #output: TerminalOwnersOptions["output"];
  readonly #candidates: TerminalOwnersOptions["candidates"];
  readonly #earlier: Set<string>;
  /** Tool calls by terminal; undefined if unknown. */
  readonly #owners = new Map<string, string | undefined>();
  readonly #waiting = new Map<string, TerminalEvent[]>();
  #units = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor({ output, candidates, earlier = new Set() }: TerminalOwnersOptions) {
    this.#output = output;
    this.#candidates = candidates;
    this.#earlier = earlier;
  }

  emit(event: AgentEvent): void {
    if (event.type !== "terminal.stream" && event.type !== "terminal.complete") {
      this.#output.emit(event);
    } else if (this.#owners.has(event.terminalId) || this.#earlier.has(event.terminalId)) {
      this.#write(event);
    } else {
      this.#wait(event);
    }
  }

  ready(): Promise<void> {
    return this.#output.ready();
  }

  /**
   * Called when a command was started. If the input of only one tool call contains the command, that one has started it.
   *
   * @param command the program and its arguments, such as `sh`, `-c` and a script
   */
  started(terminalId: string, command: readonly string[]): void {
    if (this.#owners.has(terminalId)) return;
    const longest = command.reduce((left, right) => (right.length > left.length ? right : left), "");
    const text = JSON.stringify(longest).slice(1, -1);
    const [owner, ...others] = this.#candidates().filter(({ input }) => (JSON.stringify(input) ?? "").includes(text));
    if (owner !== undefined && others.length === 0) this.assign(terminalId, owner.toolCallId);
  }

  /** Called when the agent has reported the tool call of a terminal. */
  assign(terminalId: string, toolCallId: string | undefined): void {
    if (this.#owners.get(terminalId) !== undefined) return;
    this.#owners.set(terminalId, toolCallId);
    const events = this.#waiting.get(terminalId) ?? [];
    this.#waiting.delete(terminalId);
    for (const event of events) this.#write(event);
  }

  /** Writes everything that waits. Call it before a tool call ends. */
  settle(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#units = 0;
    for (const terminalId of [...this.#waiting.keys()]) {
      const [owner, ...others] = this.#candidates();
      this.assign(terminalId, others.length === 0 ? owner?.toolCallId : undefined);
    }
  }

  /** Call it at the end of the turn. */
  close(): void {
    this.settle();
    for (const terminalId of this.#owners.keys()) this.#earlier.add(terminalId);
  }

  #wait(event: TerminalEvent): void {
    const events = this.#waiting.get(event.terminalId);
    if (events === undefined) this.#waiting.set(event.terminalId, [event]);
    else events.push(event);
    this.#units += event.type === "terminal.stream" ? event.data.length : 0;
    if (this.#units > WAITING_UNITS) this.settle();
    else this.#timer ??= setTimeout(() => this.settle(), WAIT_MS);
  }

  #write(event: TerminalEvent): void {
    const toolCallId = this.#owners.get(event.terminalId);
    this.#output.emit(toolCallId === undefined ? event : { ...event, toolCallId });
  }
}
