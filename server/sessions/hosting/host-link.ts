import { connect } from "node:net";
import type { HostedAgent, HostHello, HostTaken } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { END_AGENT, type FromHost, HOST_PROTOCOL, type ToHost, takenSocket } from "./host-protocol.ts";
import { JsonChannel } from "./json-channel.ts";
import { ProcessLink, type ProcessMessage } from "./process-link.ts";

/** Message of an agent host about one session. */
export type HostMessage = Exclude<FromHost, { type: "hello" | "health" } | ProcessMessage>;

/** Receives what an agent host sends about one session. */
export interface HostListener {
  /** Whether the agent has no sandbox, or none yet. */
  readonly isUnisolated?: boolean;
  /** Called with the same messages as `receive`, but before any session receives its own, so that one write carries the `taken` of all. */
  announce?(messages: readonly HostMessage[]): void;
  /** Called with all messages that arrived together. */
  receive(messages: readonly HostMessage[]): void;
  /** The agent host is gone, and its agents with it. */
  hostEnded(): void;
}

/** Time in which an agent host has to answer, in ms. One that is suspended does not keep the gateway from starting. */
const TIMEOUT_MS = 10_000;

/** The gateway's connection to an agent host. */
export class HostLink {
  /** Agents that have outlived the former gateway, and that no session has taken, by session. */
  readonly former: Map<string, HostedAgent>;
  /** See `HostHello`. */
  readonly version: string;
  readonly processes: ProcessLink;
  readonly closed: Promise<void>;
  readonly #channel: JsonChannel<ToHost, FromHost>;
  readonly #taken: JsonChannel<ToHost, never>;
  readonly #listeners: Map<string, HostListener>;
  readonly #unavailable: Set<string>;

  private constructor(
    channel: JsonChannel<ToHost, FromHost>,
    taken: JsonChannel<ToHost, never>,
    { agents, version }: HostHello,
    processes: ProcessLink,
    listeners: Map<string, HostListener>,
    unavailable: Set<string>,
  ) {
    this.#channel = channel;
    this.#taken = taken;
    this.#listeners = listeners;
    this.#unavailable = unavailable;
    this.version = version;
    this.processes = processes;
    this.former = new Map(agents.map((agent) => [agent.sessionId, agent]));
    this.closed = channel.closed.then(() => {
      for (const listener of listeners.values()) listener.hostEnded();
      processes.hostEnded();
    });
  }

  /**
   * Connects to an agent host. Resolves with null if none answers in time, or it speaks another version. An agent host that answers later
   * ends.
   */
  static async open(path: string, timeoutMs = TIMEOUT_MS): Promise<HostLink | null> {
    const socket = connect(path);
    const listeners = new Map<string, HostListener>();
    const unavailable = new Set<string>();
    const hello = Promise.withResolvers<HostHello | null>();
    const processes: ProcessLink = new ProcessLink((call) => (call.method === "ports" ? channel.sendSoon(call) : channel.send(call)));
    const channel = new JsonChannel<ToHost, FromHost>(socket, (messages) => {
      const about: HostMessage[] = [];
      for (const message of messages) {
        if (message.type === "hello") {
          const isKnown = message.protocol === HOST_PROTOCOL && Array.isArray(message.processes);
          hello.resolve(isKnown ? message : null);
          if (isKnown) for (const hosted of message.processes) processes.receive(hosted);
        } else if (message.type === "health") replaceAll(unavailable, message.unavailable);
        else if (message.type === "screen" || message.type === "processes" || message.type === "process_result") processes.receive(message);
        else about.push(message);
      }
      const bySession = Map.groupBy(about, (message) => message.sessionId);
      for (const [sessionId, received] of bySession) listeners.get(sessionId)?.announce?.(received);
      for (const [sessionId, received] of bySession) listeners.get(sessionId)?.receive(received);
    });
    void channel.closed.then(() => hello.resolve(null));
    const greeting = (await waitAtMost(hello.promise, timeoutMs)) ?? null;
    if (greeting !== null) {
      const taken = new JsonChannel<ToHost, never>(connect(takenSocket(path)), () => undefined);
      return new HostLink(channel, taken, greeting, processes, listeners, unavailable);
    }
    channel.send({ type: "end" });
    return null;
  }

  /** Base URLs of services whose last requests have failed. */
  get unavailable(): ReadonlySet<string> {
    return this.#unavailable;
  }

  send(message: ToHost): void {
    this.#channel.send(message);
  }

  /** See `JsonChannel.sendSoon`. */
  sendSoon(message: ToHost, intervalMs?: number): void {
    this.#channel.sendSoon(message, intervalMs);
  }

  queueTaken(message: HostTaken): void {
    this.#taken.queue(message);
  }

  /** Sends each queued `taken`. Returns whether the operating system has all, so that they also arrive if the gateway is killed. */
  flushTaken(): boolean {
    return this.#taken.flush();
  }

  /** Resolves when the operating system has every `taken`, or the agent host has ended. */
  drained(): Promise<void> {
    return this.#taken.drained();
  }

  /** Ends an agent of `former`. No-op for other sessions. */
  discard(sessionId: string): void {
    if (this.former.delete(sessionId)) this.send({ type: "discard", sessionId });
  }

  /** Kills the agent of a session. Resolves when it has ended, or the connection has. */
  async endAgent(sessionId: string): Promise<void> {
    const ended = Promise.withResolvers<void>();
    const listener: HostListener = {
      receive: (messages) => {
        for (const message of messages) if (message.type === "result" && message.id === END_AGENT.id) ended.resolve();
      },
      hostEnded: () => undefined,
    };
    this.former.delete(sessionId);
    this.listen(sessionId, listener);
    this.send({ type: "call", sessionId, ...END_AGENT });
    await Promise.race([ended.promise, this.closed]);
    this.forget(sessionId, listener);
  }

  /** Whether the latest agent of a session was started or continued here. */
  isListening(sessionId: string): boolean {
    return this.#listeners.has(sessionId);
  }

  isUnisolated(sessionId: string): boolean {
    return this.#listeners.get(sessionId)?.isUnisolated === true;
  }

  /** The sessions that have processes here, or whose latest agent was started or continued here. */
  get sessionIds(): string[] {
    return [...this.processes.sessions.keys(), ...this.#listeners.keys()];
  }

  listen(sessionId: string, listener: HostListener): void {
    this.#listeners.set(sessionId, listener);
  }

  /** Removes a listener, unless another one has replaced it. */
  forget(sessionId: string, listener: HostListener): void {
    if (this.#listeners.get(sessionId) === listener) this.#listeners.delete(sessionId);
  }

  /** Leaves the agents to the next gateway. */
  leave(): void {
    this.#listeners.clear();
    this.processes.listener = undefined;
    this.#channel.end();
    this.#taken.end();
  }
}

function replaceAll(set: Set<string>, values: readonly string[]): void {
  set.clear();
  for (const value of values) set.add(value);
}
