import { once } from "node:events";
import { WebSocket } from "ws";
import type { SourceReference } from "../../generated/gateway/types.ts";

type Event = { type: string; ref?: string } & Record<string, unknown>;

interface Waiting {
  readonly matches: (event: Event) => boolean;
  readonly resolve: (event: Event) => void;
  readonly reject: (reason: Error) => void;
}

/** A client of `/ws` for measurements. What it waits for fails if the gateway reports an error or closes the connection. */
export class GatewayClient {
  /** Observes every event. */
  onEvent: ((event: Event) => void) | undefined;
  readonly #socket: WebSocket;
  #waiting: Waiting[] = [];
  #nextRef = 1;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on("message", (data) => this.#receive(JSON.parse(String(data)) as Event));
    socket.on("error", (error) => this.#fail(error));
    socket.on("close", (code, reason) => this.#fail(new Error(`The gateway closed the connection: ${code} ${reason}`)));
  }

  /** Connects and waits until it is authenticated. @param token absent in development mode */
  static async connect(port: number, token?: string): Promise<GatewayClient> {
    const client = new GatewayClient(new WebSocket(`ws://127.0.0.1:${port}/ws`, { perMessageDeflate: false }));
    if (token === undefined) await client.event("authenticated");
    else await once(client.#socket, "open").then(() => client.request({ type: "authenticate", token }));
    return client;
  }

  /** Waits for the next event of a type that meets a condition. */
  event(type: string, matches: (event: Event) => boolean = () => true): Promise<Event> {
    return this.#matching((event) => event.type === type && matches(event));
  }

  /** Sends a message and waits for its reply. */
  request(message: Record<string, unknown>): Promise<Event> {
    const ref = String(this.#nextRef++);
    const reply = this.#matching((event) => event.ref === ref);
    this.#socket.send(JSON.stringify({ ...message, ref }));
    return reply;
  }

  /** Creates a session and returns its id. */
  async createSession(agentType: string, source?: SourceReference): Promise<string> {
    const { session } = await this.request({ type: "create_session", agentType, source });
    return (session as { id: string }).id;
  }

  /** Runs a turn in a joined session, and waits until it is complete. */
  async runTurn(sessionId: string, text: string): Promise<void> {
    await Promise.all([this.event("turn_complete"), this.request({ type: "run_turn", sessionId, text })]);
  }

  close(): void {
    this.#waiting = [];
    this.#socket.terminate();
  }

  #receive(event: Event): void {
    this.onEvent?.(event);
    if (event.type === "error" || event.type === "turn_error") {
      this.#fail(new Error(`${event["messageType"] ?? event.type}: ${event["code"]}: ${event["message"]}`));
      return;
    }
    const index = this.#waiting.findIndex(({ matches }) => matches(event));
    if (index !== -1) this.#waiting.splice(index, 1)[0]?.resolve(event);
  }

  /** A measurement needs every response, so that one error ends all that waits. */
  #fail(reason: Error): void {
    for (const { reject } of this.#waiting.splice(0)) reject(reason);
  }

  #matching(matches: (event: Event) => boolean): Promise<Event> {
    return new Promise((resolve, reject) => this.#waiting.push({ matches, resolve, reject }));
  }
}

/** Calls an endpoint below `/api/v1`, and returns the response. @throws Error if the gateway rejects the request */
export async function callRest(port: number, method: string, path: string, body?: object): Promise<Response> {
  const request = { method, ...(body && { headers: { "content-type": "application/json" }, body: JSON.stringify(body) }) };
  const response = await fetch(`http://127.0.0.1:${port}/api/v1${path}`, request);
  if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`);
  return response;
}
