import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentEvent, TurnOutput } from "../../agents/runtime/agent-runtime.ts";
import type { TurnFailure } from "../../agents/runtime/turn-outcome.ts";
import type { ExceededLimit } from "../../agents/sandbox/limits/exceeded-limit.ts";
import { truncate } from "../../core/security/error-message.ts";

/** Maximum number of events that wait for a turn. */
const MAX_HELD_EVENTS = 20;
/** Time in ms after a kill because of a limit in which a failure of the agent is attributed to it. */
const CONSEQUENCE_MS = 10_000;

/** Maximum number of rejected hosts that a turn or command names. */
const MAX_HOSTS = 5;

const FURTHER_HOSTS: AgentEvent = {
  type: "agent.notice",
  severity: "warning",
  code: "HOST_NOT_PERMITTED",
  title: "The sandbox rejected connections to further hosts.",
  description: `Only the first ${MAX_HOSTS} are shown.`,
};

const NO_LISTENER = /ECONNREFUSED|Connection refused/i;
const OWN_LOOPBACK: AgentEvent = {
  type: "agent.notice",
  severity: "info",
  code: "NOT_IN_SANDBOX",
  title: "A connection has failed. The sandbox has its own localhost, without the services of your machine.",
  description:
    "To reach them, run diminuendo --no-sandbox, or start the gateway with their ports, as in SANDBOX_HOSTS=public,localhost:5432",
};

/** Passes the events of a sandbox to the running turn. If none is running, reports exceeded limits at once, and holds the latest notices. */
export class SandboxReports {
  /** Whether the user expects the services of the gateway's machine on a loopback that is the sandbox's own. */
  explainsLoopback = false;
  readonly #turn: () => Pick<TurnOutput, "emit"> | undefined;
  readonly #reportLimit: (event: ExceededLimit) => void;
  #held: AgentEvent[] = [];
  #hosts = { running: new RejectedHosts(), next: new RejectedHosts() };
  #lastKill: { readonly message: string; readonly at: number } | undefined;

  constructor(turn: () => Pick<TurnOutput, "emit"> | undefined, reportLimit: (event: ExceededLimit) => void) {
    this.#turn = turn;
    this.#reportLimit = reportLimit;
  }

  report(given: AgentEvent): void {
    if (given.type === "sandbox.limit_exceeded" && given.killed !== "nothing")
      this.#lastKill = { message: given.message, at: performance.now() };
    const turn = this.#turn();
    const event = this.#hosts[turn === undefined ? "next" : "running"].filter(given);
    if (event === null) return;
    if (turn !== undefined) turn.emit(event);
    else if (event.type === "sandbox.limit_exceeded") this.#reportLimit(event);
    else this.#held = [...this.#held, event].slice(-MAX_HELD_EVENTS);
  }

  /** Explains the first failed connection in the output of the agent's commands. The proxy does not see those to the loopback. */
  observe(event: AgentEvent): void {
    const isOutput = event.type === "terminal.stream" || event.type === "tool_result" || event.type === "tool_error";
    if (!this.explainsLoopback || !isOutput || !NO_LISTENER.test(JSON.stringify(event))) return;
    this.explainsLoopback = false;
    this.report(OWN_LOOPBACK);
  }

  /** Keeps the rejection of a provider's host for the failure of the running turn, else of the start or the next turn. */
  withhold(notice: Notice): void {
    this.#hosts[this.#turn() === undefined ? "next" : "running"].withheld = notice;
  }

  /** Shows the withheld host, unless a limit explains the failure. Call it when the running turn fails without having reached its model. */
  showWithheld(): void {
    const { withheld } = this.#hosts.running;
    if (withheld !== undefined && this.#lastKill === undefined) this.report(withheld);
  }

  /** Passes the held events on. Call it when a turn has started. */
  flush(): void {
    this.#lastKill = undefined;
    this.#hosts = { running: this.#hosts.next, next: new RejectedHosts() };
    for (const event of this.#held.splice(0)) this.#turn()?.emit(event);
  }

  /** Removes and returns the held events. */
  takeHeld(): AgentEvent[] {
    return this.#held.splice(0);
  }

  /** Adds a host that the sandbox has rejected to the failure of a start. The next start reports its own. */
  explainStart<Failure extends TurnFailure>(failure: Failure): Failure {
    const hosts = this.#hosts.next;
    this.#hosts.next = new RejectedHosts();
    this.#held = this.#held.filter((event) => !isRejectedHost(event));
    return hosts.explain(failure);
  }

  /** Adds the cause to the failure of an agent whose sandbox has just killed programs. */
  explain<Failure extends TurnFailure>(failure: Failure): Failure {
    const kill = this.#lastKill;
    const isCrash = failure.code === "AGENT_FAILED" || failure.code === "AGENT_UNAVAILABLE";
    if (kill === undefined || !isCrash || performance.now() - kill.at > CONSEQUENCE_MS) return failure;
    return { ...failure, message: truncate(`${kill.message} ${failure.message}`, LIMITS.errorMessageLength) };
  }
}

type Notice = Extract<AgentEvent, { type: "agent.notice" }>;

function isRejectedHost(event: AgentEvent): event is Notice & { code: string } {
  return event.type === "agent.notice" && event.code === "HOST_NOT_PERMITTED";
}

/** Returns an event of a sandbox as a line, for a command that has only its output to show it. Null if it has no text. Pure. */
function eventLine(event: AgentEvent): string | null {
  if (event.type === "agent.notice") return `[${[event.title, event.description].filter(Boolean).join(" ")}]`;
  return "message" in event ? `[${event.message}]` : null;
}

/** Returns a receiver for the events of a command's sandbox, which passes them on as lines. */
export function reportAsLines(write: (line: string, event: AgentEvent) => void): (event: AgentEvent) => void {
  const hosts = new RejectedHosts();
  return (event) => {
    const shown = hosts.filter(event);
    const line = shown && eventLine(shown);
    if (line !== null) write(line, event);
  };
}

/** The hosts whose rejection one turn or command has shown. Programs retry, and may try any number of hosts. */
export class RejectedHosts {
  readonly #shown = new Set<string | undefined>();
  /** The latest host that was shown. */
  #latest: Notice | undefined;
  /** The latest host that only a failure shows. */
  withheld: Notice | undefined;

  /** Returns the event to show in place of the given one; null for none. */
  filter(event: AgentEvent): AgentEvent | null {
    if (!isRejectedHost(event)) return event;
    if (this.#shown.has(event.host) || this.#shown.size > MAX_HOSTS) return null;
    if (this.#shown.add(event.host).size > MAX_HOSTS) return FURTHER_HOSTS;
    this.#latest = event;
    return event;
  }

  /** Adds the latest host to the failure of a start or a check, which has no turn to show it. The agent may have needed the host. */
  explain<Failure extends TurnFailure>(failure: Failure): Failure {
    const notice = this.#latest ?? this.withheld;
    if (notice === undefined) return failure;
    const host = truncate(`${notice.title} ${notice.description}`, LIMITS.errorMessageLength / 2);
    return { ...failure, message: `${truncate(failure.message, LIMITS.errorMessageLength - host.length - 1)} ${host}` };
  }
}
