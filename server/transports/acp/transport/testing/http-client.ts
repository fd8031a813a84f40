import { SseClient } from "../../../../test/fixtures/sse-client.ts";
import type { TestGateway } from "../../../../test/fixtures/test-gateway.ts";

/** A JSON-RPC message from a client. */
export type Message = { id?: unknown; method?: string; params?: unknown; result?: unknown };

export const INITIALIZE = { id: 0, method: "initialize", params: { protocolVersion: 1, clientCapabilities: {} } };

/** HTTP client of `/acp` that can also send invalid requests. */
export class HttpClient {
  readonly #gateway: Pick<TestGateway, "url">;
  readonly #headers: Record<string, string>;
  /** ID of the connection that was opened last. */
  connectionId = "";

  constructor(gateway: Pick<TestGateway, "url">, token?: string, headers: Record<string, string> = {}) {
    this.#gateway = gateway;
    this.#headers = token === undefined ? headers : { ...headers, authorization: `Bearer ${token}` };
  }

  /** Opens a connection. */
  static async open(gateway: Pick<TestGateway, "url">, token?: string, headers: Record<string, string> = {}): Promise<HttpClient> {
    const client = new HttpClient(gateway, token, headers);
    const response = await client.fetch("POST", { body: rpc(INITIALIZE), headers: {} });
    client.connectionId = response.headers.get("acp-connection-id") ?? "";
    await response.text();
    return client;
  }

  /** Sends a request without a connection header. */
  fetch(
    method: string,
    { body, headers = {}, signal }: { body?: string | Buffer; headers?: Record<string, string>; signal?: AbortSignal } = {},
  ): Promise<Response> {
    return fetch(`${this.#gateway.url}/acp`, {
      method,
      headers: { ...this.#headers, ...(body === undefined ? {} : { "content-type": "application/json" }), ...headers },
      ...(body === undefined ? {} : { body: typeof body === "string" ? body : new Uint8Array(body) }),
      ...(signal === undefined ? {} : { signal }),
    });
  }

  /** Sends a message on the connection. */
  send(message: Message, headers: Record<string, string> = {}): Promise<Response> {
    return this.fetch("POST", { body: rpc(message), headers: { ...this.#connection, ...headers } });
  }

  /** Sends a message about a session, with the session header. */
  sendFor(sessionId: string, message: Message & { params?: object }): Promise<Response> {
    return this.send({ ...message, params: { sessionId, ...message.params } }, { "acp-session-id": sessionId });
  }

  /** Opens the stream of the connection, or of a session. */
  stream(sessionId?: string, options: { paused?: boolean } = {}): Promise<SseClient> {
    const session = sessionId === undefined ? {} : { "acp-session-id": sessionId };
    return SseClient.open(`${this.#gateway.url}/acp`, { ...this.#headers, ...this.#connection, ...session }, options);
  }

  end(): Promise<Response> {
    return this.fetch("DELETE", { headers: this.#connection });
  }

  get #connection(): Record<string, string> {
    return { "acp-connection-id": this.connectionId };
  }
}

/** Serializes a message. */
export function rpc(message: Message): string {
  return JSON.stringify({ jsonrpc: "2.0", ...message });
}

/** Returns the response to a call from a stream. */
export async function answerTo(stream: SseClient, id: unknown): Promise<Record<string, unknown>> {
  const { data } = await stream.next("message", (event) => event.data["id"] === id && event.data["method"] === undefined);
  return data;
}

/** Returns the next update of a kind from a stream. */
export async function updateOf(stream: SseClient, kind: string): Promise<Record<string, unknown>> {
  const isIt = (data: Record<string, unknown>) =>
    (data["params"] as { update?: { sessionUpdate?: string } } | undefined)?.update?.sessionUpdate === kind;
  const { data } = await stream.next("message", (event) => isIt(event.data));
  return (data["params"] as { update: Record<string, unknown> }).update;
}
