import type { ConditionWaiter } from "./condition-waiter.ts";
import type { Driver } from "./driver.ts";
import { firstMismatch, show, substitute } from "./pattern.ts";
import type { ScriptedStream } from "./scripted-gateway.ts";
import { type Received, type ScriptedConnection, ScriptedGateway } from "./scripted-gateway.ts";

/** State of a running scenario. */
export class ScenarioRun {
  readonly driver: Driver;
  readonly gateway: ScriptedGateway;
  /** Values by name. */
  readonly names = new Map<string, unknown>();
  /** Ids of commands by name. */
  readonly commands = new Map<string, number>();
  /** Commands whose failure a step has checked. */
  readonly failures = new Set<string>();
  /** Ways in which the items of a stream are delivered, by its name. */
  readonly ways = new Map<string, readonly string[]>();
  /** Times at which named messages arrived, and named commands were sent. */
  readonly times = new Map<string, number>();
  /** Time at which the gateway last closed or rejected a connection. */
  lostAt = 0;
  #connection: ScriptedConnection | null = null;
  #stream: ScriptedStream | null = null;

  constructor(driver: Driver, waiting: ConditionWaiter) {
    this.driver = driver;
    this.gateway = new ScriptedGateway(waiting);
  }

  /** The current connection. */
  get connection(): ScriptedConnection {
    if (this.#connection === null) throw new Error("no connection has been accepted yet");
    return this.#connection;
  }

  set connection(connection: ScriptedConnection) {
    this.#connection = connection;
  }

  /** The current stream of server-sent events. */
  get stream(): ScriptedStream {
    if (this.#stream === null) throw new Error("no stream has begun yet");
    return this.#stream;
  }

  set stream(stream: ScriptedStream) {
    this.#stream = stream;
  }

  /** @throws Error if the value does not match the pattern */
  match(pattern: unknown, value: unknown, what: string): void {
    const found = firstMismatch(substitute(pattern, this.names), value);
    if (found !== null) throw new Error(`${what}: ${found}. Received ${show(value)}`);
  }

  fill<Value>(template: Value): Value {
    return substitute(template, this.names) as Value;
  }

  commandOf(name: string): number {
    const id = this.commands.get(name);
    if (id === undefined) throw new Error(`unknown command name ${name}`);
    return id;
  }

  /** Stores a message under a name. */
  remember(name: string | undefined, { message, at }: Received): void {
    if (name === undefined) return;
    this.names.set(name, message);
    this.times.set(name, at);
  }

  /** Waits until both sides have processed everything received so far. */
  async settle(): Promise<void> {
    await this.driver.settle();
    await this.#connection?.roundTrip();
    await this.driver.settle();
  }

  /** @throws Error if anything was received that no step has read */
  rejectUnread(): void {
    const [received] = this.#connection?.unread ?? [];
    if (received !== undefined) throw new Error(`unexpected message: ${show(received.message)}`);
    if (this.gateway.pendingUpgrades + this.gateway.streams.pending > 0) throw new Error("unexpected connection");
    for (const [stream, items] of this.driver.unread) {
      // Scenarios that count the notices of complete replays check them explicitly.
      if (!stream.includes(".notices ")) throw new Error(`${stream} received an unexpected item: ${show(items[0])}`);
    }
  }
}
