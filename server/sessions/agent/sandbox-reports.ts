import type { AgentEvent, TurnOutput } from "../../agents/runtime/agent-runtime.ts";
import { RejectedHosts } from "./rejected-hosts.ts";

/** Maximum number of events that wait for a turn. */
const MAX_HELD = 20;

/** Passes the events of a sandbox to the running turn. Holds the latest ones until the next turn if none is running. */
export class SandboxReports {
  readonly #turn: () => Pick<TurnOutput, "emit"> | undefined;
  #held: AgentEvent[] = [];
  #hosts = { running: new RejectedHosts(), next: new RejectedHosts() };

  constructor(turn: () => Pick<TurnOutput, "emit"> | undefined) {
    this.#turn = turn;
  }

  report(given: AgentEvent): void {
    const turn = this.#turn();
    const event = this.#hosts[turn === undefined ? "next" : "running"].filter(given);
    if (event === null) return;
    if (turn === undefined) this.#held = [...this.#held, event].slice(-MAX_HELD);
    else turn.emit(event);
  }

  /** Passes the held events on. Call it when a turn has started. */
  flush(): void {
    this.#hosts = { running: this.#hosts.next, next: new RejectedHosts() };
    for (const event of this.#held.splice(0)) this.#turn()?.emit(event);
  }
}
