import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";

/** Maximum number of rejected hosts that a turn names. */
const MAX_HOSTS = 5;

const FURTHER: AgentEvent = {
  type: "agent.notice",
  severity: "warning",
  code: "HOST_NOT_PERMITTED",
  title: "The sandbox rejected connections to further hosts.",
  description: `A turn shows only the first ${MAX_HOSTS}.`,
};

/** The hosts whose rejection one turn has shown. Programs retry, and may try any number of hosts. */
export class RejectedHosts {
  readonly #shown = new Set<string | undefined>();

  /** Returns the event to show in place of the given one; null for none. */
  filter(event: AgentEvent): AgentEvent | null {
    if (event.type !== "agent.notice" || event.code !== "HOST_NOT_PERMITTED") return event;
    if (this.#shown.has(event.host) || this.#shown.size > MAX_HOSTS) return null;
    return this.#shown.add(event.host).size > MAX_HOSTS ? FURTHER : event;
  }
}
