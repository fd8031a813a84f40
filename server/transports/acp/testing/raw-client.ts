import { onTestFinished } from "vitest";
import { WebSocket } from "ws";

/** A response or notification as received. */
export interface RawMessage {
  jsonrpc: string;
  id?: string | number | null;
  method?: string;
  params?: Record<string, unknown>;
  result?: Record<string, unknown>;
  error?: { code: number; message: string; data: { code: string; [name: string]: unknown } };
}

/** WebSocket client of `/acp` that sends messages exactly as given. */
export class RawClient {
  readonly socket: WebSocket;
  readonly heard: RawMessage[] = [];
  readonly closed: Promise<{ code: number; reason: string }>;
  readonly #waiting: {
    matches: (message: RawMessage) => boolean;
    resolve: (message: RawMessage) => void;
    reject: (error: Error) => void;
  }[] = [];
  /** Starts high to avoid conflicts with IDs used in tests. */
  #lastId = 1_000_000_000;

  private constructor(socket: WebSocket) {
    this.socket = socket;
    const { promise, resolve } = Promise.withResolvers<{ code: number; reason: string }>();
    this.closed = promise;
    socket.on("message", (data) => this.#hear(JSON.parse(String(data)) as RawMessage));
    socket.on("close", (code, reason) => {
      resolve({ code, reason: String(reason) });
      for (const { reject } of this.#waiting.splice(0)) reject(closedError({ code, reason: String(reason) }));
    });
    socket.on("error", () => undefined);
    onTestFinished(() => socket.terminate());
  }

  /** Connects without initializing. */
  static async open(
    url: string,
    { token, protocols = [], ...more }: { token?: string; protocols?: string[]; origin?: string; cookie?: string } = {},
  ): Promise<RawClient> {
    const headers = { ...(token === undefined ? {} : { authorization: `Bearer ${token}` }), ...more };
    const socket = new WebSocket(`${url.replace(/^http/, "ws")}/acp`, protocols, { headers });
    const client = new RawClient(socket);
    await new Promise((resolve, reject) => {
      socket.once("open", resolve);
      socket.once("error", reject);
    });
    return client;
  }

  /** Connects and initializes. */
  static async initialized(url: string, options: { token?: string } = {}): Promise<RawClient> {
    const client = await RawClient.open(url, options);
    await client.call("initialize", { protocolVersion: 1 });
    return client;
  }

  /** Sends a text unchanged. */
  send(text: string | Buffer, binary = false): void {
    this.socket.send(text, { binary });
  }

  /** Sends a request and returns the response. */
  call(method: string, params: unknown = {}): Promise<RawMessage> {
    const id = ++this.#lastId;
    this.send(JSON.stringify({ jsonrpc: "2.0", id, method, params }));
    return this.next((message) => message.id === id && message.method === undefined);
  }

  /**
   * Sends a request and returns its result.
   *
   * @throws Error if it fails
   */
  async result(method: string, params: unknown = {}): Promise<Record<string, unknown>> {
    const { result, error } = await this.call(method, params);
    if (result === undefined) throw new Error(`${method} was refused: ${JSON.stringify(error)}`);
    return result;
  }

  /**
   * Sends a request that must fail and returns the name of its error code.
   *
   * @throws Error if it succeeds
   */
  async refusal(method: string, params: unknown = {}): Promise<string> {
    const { error, result } = await this.call(method, params);
    if (error === undefined) throw new Error(`${method} was not refused: ${JSON.stringify(result)}`);
    return error.data.code;
  }

  notify(method: string, params: unknown = {}): void {
    this.send(JSON.stringify({ jsonrpc: "2.0", method, params }));
  }

  /** Returns the first matching message, past or future. */
  async next(matches: (message: RawMessage) => boolean): Promise<RawMessage> {
    const found = this.heard.find(matches);
    if (found !== undefined) return found;
    if (this.socket.readyState === WebSocket.CLOSED) throw closedError(await this.closed);
    return new Promise((resolve, reject) => this.#waiting.push({ matches, resolve, reject }));
  }

  #hear(message: RawMessage): void {
    this.heard.push(message);
    const found = this.#waiting.filter(({ matches }) => matches(message));
    for (const waiter of found) {
      this.#waiting.splice(this.#waiting.indexOf(waiter), 1);
      waiter.resolve(message);
    }
  }
}

function closedError({ code, reason }: { code: number; reason: string }): Error {
  return new Error(`The connection was closed with ${code}: ${reason}`);
}
