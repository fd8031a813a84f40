import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializePortsUpdated } from "../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { unconnectedSockets } from "../../agents/process/process-table.ts";
import type { AgentHosts } from "../hosting/agent-hosts.ts";
import type { Broadcaster, Subscriber } from "../log/broadcaster.ts";

/** Minimum and maximum pause between two rounds in ms, and its length as a multiple of the round before it. */
const MIN_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 3_000;
const PAUSE_FACTOR = 5;
/** Time in ms after which ports are read although the count of sockets is the same, because one can close as another opens. */
const MAX_AGE_MS = 15_000;
/** Replaces `MAX_AGE_MS` while a session has a port, which its server can exchange for another. */
const MAX_AGE_WITH_PORTS_MS = 2_000;

/** Reports the listening ports of the sessions that somebody has joined. */
export class PortWatcher {
  readonly #hosts: Pick<AgentHosts, "sessionIds" | "portsOf" | "isUnisolated">;
  readonly #broadcaster: Broadcaster;
  /** The last ports of the sessions that have any. */
  readonly #known = new Map<string, readonly number[]>();
  readonly #countSockets: () => number;
  /** The machine's count of sockets, the time at which it was noted, and the sessions whose ports a round has read since. */
  #counted = { count: Number.NaN, time: 0, sessionIds: new Set<string>() };
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  /** @param countSockets returns a number that changes when a port of the machine opens or closes; 0 or NaN if it is unknown */
  constructor(
    hosts: Pick<AgentHosts, "sessionIds" | "portsOf" | "isUnisolated">,
    broadcaster: Broadcaster,
    countSockets = () => unconnectedSockets(process.pid),
  ) {
    this.#countSockets = countSockets;
    this.#hosts = hosts;
    this.#broadcaster = broadcaster;
  }

  start(pauseMs = MIN_PAUSE_MS): void {
    if (!this.#isStopped) this.#timer = setTimeout(() => void this.#round(), pauseMs).unref();
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  /** Returns the current ports of a session, and reports them if they have changed. Never rejects. */
  async refresh(sessionId: string): Promise<number[]> {
    this.#counted.sessionIds.delete(sessionId);
    const ports = [...new Set(await this.#hosts.portsOf(sessionId))].sort((a, b) => a - b).slice(0, LIMITS.sessionPorts);
    if (this.#isStopped || ports.join() === (this.#known.get(sessionId) ?? []).join()) return ports;
    if (ports.length === 0) this.#known.delete(sessionId);
    else this.#known.set(sessionId, ports);
    const frame = textFrame(serializePortsUpdated({ sessionId, ports }));
    for (const subscriber of this.#watchersOf(sessionId)) {
      subscriber.deliverMessage(frame);
      subscriber.flush();
    }
    return ports;
  }

  async #round(): Promise<void> {
    const began = performance.now();
    const hosted = this.#hosts.sessionIds;
    if (hosted.size === 0 && this.#known.size === 0) return this.start();
    const due = [...new Set([...hosted, ...this.#known.keys()])].filter((id) => !hosted.has(id) || this.#watchersOf(id).length > 0);
    // Sessions on the machine's network share one read of its sockets. Each sandbox reads its own, so these take turns.
    const { machine = [], sandbox = [] } = Object.groupBy(due, (id) => (this.#hosts.isUnisolated(id) ? "machine" : "sandbox"));
    if (machine.length > 0) await this.#refreshOnMachine(machine);
    for (const sessionId of sandbox) if (!this.#isStopped) await this.refresh(sessionId);
    this.start(Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (performance.now() - began))));
  }

  /** Skips the sessions whose ports were read at the present count of sockets. The kernel takes milliseconds to list them, however few. */
  async #refreshOnMachine(sessionIds: readonly string[]): Promise<void> {
    const [count, time] = [this.#countSockets(), performance.now()];
    const maxAge = sessionIds.some((id) => this.#known.has(id)) ? MAX_AGE_WITH_PORTS_MS : MAX_AGE_MS;
    if (count !== this.#counted.count || time - this.#counted.time >= maxAge) this.#counted = { count, time, sessionIds: new Set() };
    const due = sessionIds.filter((id) => !this.#counted.sessionIds.has(id));
    if (due.length === 0) return;
    await Promise.all(due.map((id) => this.refresh(id)));
    // The gateway itself listens, so 0 comes from a system that only imitates the counters.
    if (count > 0 && count === this.#countSockets()) for (const id of due) this.#counted.sessionIds.add(id);
  }

  #watchersOf(sessionId: string): Subscriber[] {
    return [...this.#broadcaster.participants(sessionId)].filter(({ membership }) => membership?.may("session:write"));
  }
}
