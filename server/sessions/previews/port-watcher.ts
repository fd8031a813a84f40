import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializePortsUpdated } from "../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { AgentHosts } from "../hosting/agent-hosts.ts";
import type { Broadcaster, Subscriber } from "../log/broadcaster.ts";

/** Minimum and maximum pause between two rounds in ms, and its length as a multiple of the round before it. */
const MIN_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 3_000;
const PAUSE_FACTOR = 5;

/** Reports the listening ports of the sessions that somebody has joined. */
export class PortWatcher {
  readonly #hosts: Pick<AgentHosts, "sessionIds" | "portsOf" | "isUnisolated">;
  readonly #broadcaster: Broadcaster;
  /** The last ports of the sessions that have any. */
  readonly #known = new Map<string, readonly number[]>();
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(hosts: Pick<AgentHosts, "sessionIds" | "portsOf" | "isUnisolated">, broadcaster: Broadcaster) {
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
    await Promise.all(machine.map((sessionId) => this.refresh(sessionId)));
    for (const sessionId of sandbox) if (!this.#isStopped) await this.refresh(sessionId);
    this.start(Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (performance.now() - began))));
  }

  #watchersOf(sessionId: string): Subscriber[] {
    return [...this.#broadcaster.participants(sessionId)].filter(({ membership }) => membership?.may("session:write"));
  }
}
