import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { ConditionWaiter } from "./condition-waiter.ts";
import type { DeliveredItem, Json, Outcome, Ready, Report, StateReport } from "./protocol.ts";

/** The program that drives an SDK. */
export class Driver {
  /** Received items that have not been read, by `via name`. */
  readonly #received = new Map<string, Json[]>();
  readonly #states: StateReport[] = [];
  readonly #outcomes = new Map<number, Outcome>();
  readonly #child: ChildProcess;
  readonly waiting: ConditionWaiter;
  #ready: Ready["ready"] | null = null;
  #lastId = 0;
  #exit: string | null = null;
  #stderr = "";

  /** @param command the program and its arguments */
  constructor([program = "", ...parameters]: readonly string[], waiting: ConditionWaiter) {
    this.waiting = waiting;
    this.#child = spawn(program, parameters, { stdio: ["pipe", "pipe", "pipe"] });
    this.#child.on("error", (error) => this.#ended(error.message));
    this.#child.on("close", (code, signal) => this.#ended(`${code ?? signal}`));
    // The exit of the driver is reported instead.
    this.#child.stdin?.on("error", () => undefined);
    this.#child.stderr?.on("data", (chunk) => {
      this.#stderr = (this.#stderr + chunk).slice(-2000);
    });
    if (this.#child.stdout !== null) createInterface({ input: this.#child.stdout }).on("line", (line) => this.#read(line));
  }

  /** Ways in which the SDK delivers the events of a session, such as listeners or loops. */
  get via(): readonly string[] {
    return this.#ready?.via ?? [];
  }

  get isReusable(): boolean {
    return this.#ready?.reusable === true;
  }

  /** Whether the SDK has a command of scenarios, or an action of the table. */
  has(action: string): boolean {
    const actions = this.#ready?.actions;
    return actions === "all" || (actions?.includes(action) ?? action !== "follow_session");
  }

  /** Received items that no step has read. */
  get unread(): [stream: string, items: Json[]][] {
    return [...this.#received].filter(([, items]) => items.length > 0);
  }

  async ready(): Promise<void> {
    await this.#until("the driver to become ready", () => this.#ready);
  }

  /** Sends a command and returns its id. */
  send(name: string, parameters: Json): number {
    const id = ++this.#lastId;
    this.#child.stdin?.write(`${JSON.stringify({ ...parameters, id, do: name })}\n`);
    return id;
  }

  outcome(id: number): Outcome | null {
    return this.#outcomes.get(id) ?? null;
  }

  outcomeOf(id: number, what: string): Promise<Outcome> {
    return this.#until(`the outcome of ${what}`, () => this.outcome(id));
  }

  /** Waits until the driver has processed everything received so far. */
  async settle(): Promise<void> {
    await this.outcomeOf(this.send("settle", {}), "settle");
  }

  /** Returns the next items of a stream; fewer on a timeout. */
  async take(name: string, via: string, count: number): Promise<Json[]> {
    const items = this.#stream(name, via);
    await this.waiting.until(() => (items.length >= count || this.#exit !== null ? true : null));
    return items.splice(0, count);
  }

  /** Waits for the next change to a state. */
  async state(state: string): Promise<StateReport> {
    return this.#until(`the state ${state}`, () => {
      const index = this.#states.findIndex((report) => report.state === state);
      return index < 0 ? null : (this.#states.splice(0, index + 1).at(-1) ?? null);
    });
  }

  /** Ends a scenario, and the driver unless it is reusable. Returns a description of the failure, or null. */
  async finish(): Promise<string | null> {
    if (!this.isReusable) return this.end();
    await this.outcomeOf(this.send("close", {}), "close");
    this.#received.clear();
    this.#states.length = 0;
    return null;
  }

  /** Closes the driver's stdin and waits for its exit. Returns a description of the failure, or null if it exited with 0. */
  async end(): Promise<string | null> {
    this.#child.stdin?.end();
    const exit = await this.waiting.until(() => this.#exit);
    if (exit === null) return "the driver did not exit after its stdin was closed";
    return exit === "0" ? null : `the driver exited with ${exit}: ${this.#stderr}`;
  }

  kill(): void {
    this.#child.kill("SIGKILL");
  }

  async #until<Value>(what: string, look: () => Value | null): Promise<Value> {
    const found = await this.waiting.until(() => {
      const value = look();
      if (value !== null) return { value };
      return this.#exit === null ? null : { value };
    });
    if (found === null) throw new Error(`timed out waiting for ${what}`);
    if (found.value === null) throw new Error(`the driver exited with ${this.#exit}: ${this.#stderr}`);
    return found.value;
  }

  #stream(name: string, via: string): Json[] {
    const key = `${name} via ${via}`;
    const items = this.#received.get(key) ?? [];
    this.#received.set(key, items);
    return items;
  }

  #read(line: string): void {
    const report = parse(line);
    if (report === null) this.#ended(`invalid output, expected a line of JSON: ${line.slice(0, 200)}`);
    else if ("ready" in report) this.#ready = report.ready as Ready["ready"];
    else if ("heard" in report) this.#receive(report as DeliveredItem);
    else if ("id" in report) this.#outcomes.set(report.id as number, report as Outcome);
    else this.#states.push(report as StateReport);
    this.waiting.look();
  }

  #receive({ heard, via, item }: DeliveredItem): void {
    this.#stream(heard, via).push(item);
  }

  #ended(how: string): void {
    this.#exit ??= how;
    this.waiting.look();
  }
}

function parse(line: string): Report | null {
  try {
    const report: unknown = JSON.parse(line);
    return typeof report === "object" && report !== null ? (report as Report) : null;
  } catch {
    return null;
  }
}
