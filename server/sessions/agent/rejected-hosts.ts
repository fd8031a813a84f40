import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import type { TurnFailure } from "../../agents/runtime/turn-outcome.ts";
import { truncate } from "../../core/security/error-message.ts";

/** Maximum number of rejected hosts that a turn or command names. */
const MAX_HOSTS = 5;

export type Notice = Extract<AgentEvent, { type: "agent.notice" }>;

const FURTHER_HOSTS: AgentEvent = {
  type: "agent.notice",
  severity: "warning",
  code: "HOST_NOT_PERMITTED",
  title: "The sandbox rejected connections to further hosts.",
  description: `Only the first ${MAX_HOSTS} are shown.`,
};

export function isRejectedHost(event: AgentEvent): event is Notice & { code: string } {
  return event.type === "agent.notice" && event.code === "HOST_NOT_PERMITTED";
}

/** Returns an event of a sandbox as a line, for a command that has only its output to show it. Null if it has no text. Pure. */
function eventLine(event: AgentEvent): string | null {
  if (event.type === "agent.notice") return `[${[event.title, event.description].filter(Boolean).join(" ")}]`;
  return "message" in event ? `[${event.message}]` : null;
}

/** Returns a receiver for the events of a command's sandbox, which passes them on as lines. */
export function reportAsLines(write: (line: string) => void): (event: AgentEvent) => void {
  const hosts = new RejectedHosts();
  return (event) => {
    const shown = hosts.filter(event);
    const line = shown && eventLine(shown);
    if (line !== null) write(line);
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
