import { DURABLE_EVENTS } from "../../../generated/gateway/events.ts";
import {
  type ClientOptions,
  type Cursor,
  DiminuendoClient,
  type FollowJournalInput,
  GatewayError,
  type JoinedSession,
  type JournalItem,
  RestClient,
  type SessionItem,
  type StreamItem,
  type TokenSource,
  type Turn,
  type TurnOptions,
} from "../src/index.ts";
import { StoppedClock } from "../src/testing/clock.ts";
import { Application, type ApplicationParameters, type UseParameters } from "./application.ts";

type Parameters = Readonly<Record<string, never>>;

interface OpenParameters {
  readonly url: string;
  readonly token?: string;
  readonly tokens?: readonly string[];
  readonly options: Pick<
    ClientOptions,
    "requestTimeoutMs" | "handshakeTimeoutMs" | "probeAfterMs" | "silenceGraceMs" | "maxQueuedCalls"
  > & {
    readonly minDelayMs: number;
    readonly maxDelayMs: number;
  };
}

interface JoinParameters extends Partial<Cursor> {
  readonly sessionId: string;
  readonly as: string;
  readonly also?: readonly string[];
  /** If false, no listener or loop is started. */
  readonly reads?: boolean;
}

interface ReadParameters {
  readonly session: string;
  readonly as: string;
  /** Number of items after which the loop is left. */
  readonly items?: number;
}

interface JournalParameters extends FollowJournalInput {
  readonly as: string;
  readonly items?: number;
}

interface TurnParameters {
  readonly session: string;
  readonly text: string;
  readonly options?: TurnOptions;
  readonly as: string;
}

/** Executes commands with a client and records what it observes. */
export class User {
  readonly #write: (report: object) => void;
  readonly #sessions = new Map<string, JoinedSession>();
  readonly #turns = new Map<string, Turn>();
  readonly #applications = new Map<string, Application>();
  #clock: StoppedClock | null = null;
  #client: DiminuendoClient | null = null;
  #rest: RestClient | null = null;
  readonly #closing = new AbortController();

  constructor(write: (report: object) => void) {
    this.#write = write;
  }

  /** Executes a command. Resolves with its result. */
  async obey(name: string, parameters: Parameters): Promise<unknown> {
    switch (name) {
      case "open":
        return this.#open(parameters as unknown as OpenParameters);
      case "connect":
        return this.#connected.connect();
      case "call":
        return this.#connected.request(parameters["type"] as never, parameters["fields"] as never);
      case "on":
        return void this.#connected.on(parameters["type"] as never, (item) => this.#receive(parameters["as"] ?? "", "listener", item));
      case "join":
        return this.#join(parameters as unknown as JoinParameters);
      case "read":
        return this.#read(parameters as unknown as ReadParameters);
      case "follow_journal":
        return this.#followJournal(parameters as unknown as JournalParameters);
      case "follow_session":
        return this.#followSession(parameters as unknown as JoinParameters);
      case "run_turn":
        return this.#runTurn(parameters as unknown as TurnParameters);
      case "turn_end":
        return this.#turns.get(parameters["turn"] ?? "")?.ended;
      case "cursor":
        return this.#sessions.get(parameters["session"] ?? "")?.cursor;
      case "leave":
        return this.#sessions.get(parameters["session"] ?? "")?.leave();
      case "application":
        return this.#addApplication(parameters["as"] ?? "", parameters as unknown as ApplicationParameters);
      case "use":
        return this.#applications.get(parameters["application"] ?? "")?.use(parameters as unknown as UseParameters);
      case "stop_clock":
        this.#clock = new StoppedClock();
        return;
      case "advance_clock":
        return this.#clock?.advance(parameters["ms"] ?? 0);
      case "state":
        return this.#connected.state;
      case "settle":
        return settle();
      case "close":
        return this.close();
      default:
        throw new TypeError(`There is no command ${name}.`);
    }
  }

  close(): void {
    this.#client?.close();
    this.#closing.abort();
    for (const application of this.#applications.values()) application.close();
    this.#clock?.resume();
  }

  get #connected(): DiminuendoClient {
    if (this.#client === null) throw new TypeError("There is no client yet.");
    return this.#client;
  }

  #open({ url, token, tokens, options: { minDelayMs, maxDelayMs, ...options } }: OpenParameters): void {
    const source = tokens === undefined ? token : sourceOf(tokens);
    const client = new DiminuendoClient({
      url,
      ...(source === undefined ? {} : { token: source }),
      ...options,
      reconnect: { minDelayMs, maxDelayMs },
    });
    client.on("state", ({ state, error, retryInMs }) => this.#write({ state, error: describeError(error), retryInMs }));
    this.#client = client;
    this.#rest = new RestClient({ url, ...(source === undefined ? {} : { token: source }), retry: { minDelayMs, maxDelayMs } });
  }

  #addApplication(name: string, parameters: ApplicationParameters): void {
    this.#applications.set(name, new Application(parameters, (type) => this.#receive(name, "listener", { type })));
  }

  #followJournal({ as, after, type, items }: JournalParameters): void {
    const input = { ...(after === undefined ? {} : { after }), ...(type === undefined ? {} : { type }) };
    if (this.#rest === null) throw new TypeError("There is no client yet.");
    void this.#loop(as, this.#rest.followJournal(input, { signal: this.#closing.signal }), items);
  }

  #followSession({ as, sessionId, afterSeq }: JoinParameters): void {
    if (this.#rest === null) throw new TypeError("There is no client yet.");
    void this.#loop(as, this.#rest.follow(sessionId, afterSeq === undefined ? {} : { afterSeq }, { signal: this.#closing.signal }));
  }

  async #join({ sessionId, as, also = [], reads = true, afterSeq, epoch }: JoinParameters): Promise<unknown> {
    const cursor = { ...(afterSeq === undefined ? {} : { afterSeq }), ...(epoch === undefined ? {} : { epoch }) };
    const session = await this.#connected.join(sessionId, cursor);
    this.#sessions.set(as, session);
    if (!reads) return session.snapshot;
    for (const type of [...DURABLE_EVENTS, ...also, "reset"]) {
      session.on(type as Exclude<SessionItem["type"], "queue">, (item) => this.#receive(as, "listener", itemOf(item)));
    }
    session.on("ended", ({ error }) => this.#receive(as, "listener", { type: "ended", error: describeError(error) }));
    for (const type of ["session_synced", "session_deleted"] as const) {
      session.on(type, (item) => this.#receive(`${as}.notices`, "listener", item));
    }
    void this.#loop(as, session.events());
    return session.snapshot;
  }

  #read({ session: name, as, items }: ReadParameters): void {
    const session = this.#sessions.get(name);
    if (session === undefined) throw new TypeError(`There is no session ${name}.`);
    void this.#loop(as, session.events(), items);
  }

  async #runTurn({ session, text, options, as }: TurnParameters): Promise<unknown> {
    const turn = await this.#sessions.get(session)?.runTurn(text, options);
    if (turn === undefined) throw new TypeError(`There is no session ${session}.`);
    this.#turns.set(as, turn);
    void this.#loop(as, turn);
    const { duplicate, queued } = turn.ack;
    return { turnId: turn.id, clientTurnId: turn.clientTurnId, duplicate, queued };
  }

  async #loop(name: string, items: AsyncIterable<SessionItem | JournalItem | StreamItem>, count = Number.POSITIVE_INFINITY): Promise<void> {
    let failure: Error | null = null;
    let taken = 0;
    try {
      for await (const item of items) {
        this.#receive(name, "loop", itemOf(item));
        if (++taken === count) return;
      }
    } catch (error) {
      failure = error as Error;
    }
    this.#receive(name, "loop", { type: "ended", error: describeError(failure) });
  }

  #receive(heard: string, via: string, item: object): void {
    this.#write({ heard, via, item });
  }
}

function itemOf(item: SessionItem | JournalItem | StreamItem): object {
  return item.type === "reset" ? { type: "reset", epoch: item.snapshot.epoch } : item;
}

/** Returns one token after the other, then always the last one. */
function sourceOf(tokens: readonly string[]): TokenSource {
  let given = 0;
  return () => tokens[Math.min(given++, tokens.length - 1)] ?? "";
}

/** Waits until all received messages are processed. */
async function settle(): Promise<void> {
  for (let round = 0; round < 3; round++) await new Promise((resolve) => setTimeout(resolve, 1));
}

/** Describes an error as the SDK's user sees it. */
export function describeError(error: Error | null): object | null {
  if (error === null) return null;
  const { name, message, cause } = error;
  const description = { class: name, message, cause: cause instanceof Error ? describeError(cause) : null };
  if (!(error instanceof GatewayError)) return description;
  const { code, messageType, retryable, retryAfterMs, details } = error;
  return { ...description, code, messageType, retryable, retryAfterMs, details };
}
