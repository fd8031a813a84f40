import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { ERROR_CODES } from "../../generated/gateway/error-codes.ts";
import { SOCKETS } from "../../generated/gateway/sockets.ts";
import type { AcpErrorData, ConfigUpdate } from "../../generated/gateway/types.ts";

/** A received call. */
export interface ReceivedCall {
  readonly id: number | string;
  readonly method: string;
  readonly params: Readonly<Record<string, unknown>>;
}

/** A gateway's `/acp` endpoint that answers as scripted by the test. */
export class ScriptedConfigGateway {
  readonly url: string;
  readonly #waiting: ((connection: ScriptedConfigConnection) => void)[] = [];
  readonly #connections: ScriptedConfigConnection[] = [];

  private constructor(server: WebSocketServer) {
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    server.on("connection", (socket) => {
      const connection = new ScriptedConfigConnection(socket);
      const waiting = this.#waiting.shift();
      if (waiting === undefined) this.#connections.push(connection);
      else waiting(connection);
    });
  }

  static async start(): Promise<ScriptedConfigGateway> {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0, path: SOCKETS.acp });
    onTestFinished(() => {
      for (const socket of server.clients) socket.terminate();
      server.close();
    });
    await once(server, "listening");
    return new ScriptedConfigGateway(server);
  }

  /** Resolves with the next connection. */
  async accept(): Promise<ScriptedConfigConnection> {
    return this.#connections.shift() ?? new Promise((resolve) => this.#waiting.push(resolve));
  }
}

/** A client's connection to a scripted gateway. */
export class ScriptedConfigConnection {
  /** Resolves with the close code. */
  readonly closed: Promise<number>;
  readonly #socket: WebSocket;
  readonly #received: ReceivedCall[] = [];
  readonly #waiting: ((call: ReceivedCall) => void)[] = [];

  constructor(socket: WebSocket) {
    this.#socket = socket;
    this.closed = new Promise((resolve) => socket.once("close", resolve));
    socket.on("message", (data) => {
      const call = JSON.parse(String(data)) as ReceivedCall;
      const waiting = this.#waiting.shift();
      if (waiting === undefined) this.#received.push(call);
      else waiting(call);
    });
  }

  /** Received calls that were not taken yet. */
  get unread(): readonly ReceivedCall[] {
    return this.#received;
  }

  /** Takes the next call, which must have this method. */
  async next(method: string): Promise<ReceivedCall> {
    const call = this.#received.shift() ?? (await new Promise<ReceivedCall>((resolve) => this.#waiting.push(resolve)));
    if (call.method !== method) throw new Error(`Expected ${method}, got ${JSON.stringify(call)}`);
    return call;
  }

  /** Sends text as it is. */
  write(text: string): void {
    this.#socket.send(text);
  }

  answer({ id }: ReceivedCall, result: unknown): void {
    this.write(JSON.stringify({ jsonrpc: "2.0", id, result }));
  }

  refuse({ id }: ReceivedCall, code: AcpErrorData["code"], data: Partial<AcpErrorData> = {}): void {
    const error = { code: ERROR_CODES[code].rpcCode, message: `rejected with ${code}`, data: { code, ...data } };
    this.write(JSON.stringify({ jsonrpc: "2.0", id, error }));
  }

  /** Answers a `config/subscribe` with the revision at which it starts. */
  async subscribe(revision: number): Promise<ReceivedCall> {
    const call = await this.next("config/subscribe");
    this.answer(call, { subscribed: true, revision });
    return call;
  }

  update(...updates: ConfigUpdate[]): void {
    for (const params of updates) this.write(JSON.stringify({ jsonrpc: "2.0", method: "config/update", params }));
  }

  close(code: number, reason = ""): void {
    this.#socket.close(code, reason);
  }

  /** Terminates the connection. */
  drop(): void {
    this.#socket.terminate();
  }
}

/** Returns a change of the tenant's settings at a revision. */
export function updateAt(revision: number, fields: Partial<ConfigUpdate> = {}): ConfigUpdate {
  return { scope: "tenant", key: "plan", value: revision, version: revision, revision, op: "set", updatedBy: "ann", ...fields };
}
