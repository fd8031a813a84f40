import type { FakeWorld } from "./fake-world.ts";
import { ModelSession } from "./model-session.ts";

type Fields = Record<string, unknown>;
type Call = { id: number; method: string; params: Fields };

/** Delay of a deferred call, in ms. */
export const PUT_OFF_MS = 1_000;

/**
 * An in-memory model of a gateway with two sessions. The test decides when the session `slow` opens, and how many of the gateway's
 * messages are delivered.
 */
export class ModelGateway {
  readonly slow: ModelSession;
  readonly fast: ModelSession;
  readonly sessions: readonly ModelSession[];
  /** Defers each call that starts work of an agent once. */
  isBusy = false;
  readonly #world: FakeWorld;
  /** Messages that were not delivered to the bridge yet. */
  #said: string[] = [];
  /** The call that opens the slow session. */
  #opening: Call | null = null;
  #lastId = 0;

  constructor(world: FakeWorld) {
    this.#world = world;
    const ports = { say: (message: Fields) => this.#say(message), nextId: () => ++this.#lastId };
    this.slow = new ModelSession("slow", ports);
    this.fast = new ModelSession("fast", ports);
    this.sessions = [this.slow, this.fast];
  }

  /** Processes the messages to the gateway. */
  read(): void {
    for (const message of this.#world.toGateway.splice(0)) {
      if (message.method === undefined) for (const session of this.sessions) session.answered(message);
      else if (message.id === undefined) this.#notified(message as Call);
      else this.#called(message as unknown as Call);
    }
  }

  /** Delivers a number of messages to the bridge. */
  deliver(count: number): void {
    for (const text of this.#said.splice(0, count)) this.#world.bridge.receiveFromGateway(text);
  }

  /** Opens the slow session. */
  openSlow(): void {
    if (this.#opening !== null) this.#open(this.slow, this.#opening);
    this.#opening = null;
  }

  /** Loses the connection with all undelivered messages. */
  cut(): void {
    this.#said = [];
    this.#opening = null;
    this.#world.toGateway.length = 0;
    for (const session of this.sessions) session.cut();
  }

  #notified({ method, params }: Call): void {
    if (method === "$/cancel_request") for (const session of this.sessions) session.withdraw(params["requestId"]);
    else if (method === "session/cancel") this.#sessionOf(params).stop();
  }

  #called(call: Call): void {
    const { id, method, params } = call;
    switch (method) {
      case "session/new":
        this.#sessionOf({ sessionId: params["cwd"] }).open(id, 0);
        break;
      case "session/resume":
        if (this.#putsOff(id)) break;
        if (params["sessionId"] === "slow") this.#opening = call;
        else this.#open(this.fast, call);
        break;
      case "session/prompt":
        // Defer only repeated prompts. The editor itself has to handle a first one that is deferred.
        if (this.#isKnown(params) && this.#putsOff(id)) break;
        this.#sessionOf(params).prompt(id, nameOf(params));
        break;
      default:
        this.#say({ id, result: {} });
    }
  }

  #isKnown(params: Fields): boolean {
    return this.#sessionOf(params).turns.has(nameOf(params));
  }

  #putsOff(id: number): boolean {
    if (!this.isBusy) return false;
    this.isBusy = false;
    this.#say({ id, error: { code: -1, message: "Later.", data: { code: "RATE_LIMITED", retryAfterMs: PUT_OFF_MS } } });
    return true;
  }

  #open(session: ModelSession, { id, params }: Call): void {
    session.open(id, Number((params["_meta"] as Fields | undefined)?.["afterSeq"]));
  }

  #sessionOf({ sessionId }: Fields): ModelSession {
    return sessionId === "slow" ? this.slow : this.fast;
  }

  #say(message: Fields): void {
    this.#said.push(JSON.stringify({ jsonrpc: "2.0", ...message }));
  }
}

function nameOf(params: Fields): string {
  return String((params["_meta"] as Fields)["clientTurnId"]);
}
