import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { ERROR_CODES } from "../generated/error-codes.ts";
import type { ClusterStatus, ErrorData } from "../generated/types.ts";

/** A received call. */
export interface ScriptedCall {
  readonly method: string;
  // biome-ignore lint/suspicious/noExplicitAny: each method has its own, and a test knows which
  readonly params: any;
  readonly connection: ScriptedConnection;
}

/** Leaves a call unanswered. */
export const SILENCE = Symbol("silence");

/** Returns a node's answer: a result, an error, or none. */
export type Script = (call: ScriptedCall) => object | Rejection | typeof SILENCE | Promise<object | Rejection | typeof SILENCE>;

export class Rejection {
  readonly data: ErrorData;

  constructor(code: ErrorData["code"], data: Omit<ErrorData, "code"> = {}) {
    this.data = { code, ...data };
  }
}

/** One connection of a client to a scripted node. */
export class ScriptedConnection {
  readonly webSocket: WebSocket;
  readonly socket: Socket;

  constructor(webSocket: WebSocket, socket: Socket) {
    this.webSocket = webSocket;
    this.socket = socket;
  }

  notify(method: string, params: object): void {
    this.webSocket.send(JSON.stringify({ jsonrpc: "2.0", method, params }));
  }

  /** Sends text as it is. */
  send(text: string): void {
    this.webSocket.send(text);
  }

  /** Terminates the connection. */
  drop(): void {
    this.webSocket.terminate();
  }
}

export interface ScriptedNodeOptions {
  readonly id?: string;
  readonly port?: number;
  /** Answers all calls except `cluster/status`. */
  readonly script?: Script;
}

/** A node that answers as scripted by the test. */
export class ScriptedNode {
  readonly id: string;
  script: Script;
  /** Answers `cluster/status`. */
  status: (call: ScriptedCall) => object | Rejection | typeof SILENCE;
  /** Received calls, except `cluster/status`. */
  readonly calls: ScriptedCall[] = [];
  readonly connections = new Set<ScriptedConnection>();
  /** Number of connections opened so far. */
  opened = 0;
  /** The upgrade requests. */
  readonly upgrades: IncomingMessage[] = [];
  #server: Server | null = null;
  #port: number;

  private constructor({ id = "n1", port = 0, script = () => SILENCE }: ScriptedNodeOptions) {
    this.id = id;
    this.#port = port;
    this.script = script;
    this.status = () => statusOf({ id, members: [this], leader: id });
  }

  static async start(options: ScriptedNodeOptions = {}): Promise<ScriptedNode> {
    const node = new ScriptedNode(options);
    await node.listen();
    onTestFinished(() => node.stop());
    return node;
  }

  get address(): string {
    return `127.0.0.1:${this.#port}`;
  }

  /** Returns the received calls of a method. */
  callsOf(method: string): ScriptedCall[] {
    return this.calls.filter((call) => call.method === method);
  }

  /** Listens, after a stop at the same address as before. */
  async listen(): Promise<void> {
    const server = createServer();
    const webSockets = new WebSocketServer({ server, path: "/stream", handleProtocols: (offered) => [...offered][0] ?? false });
    webSockets.on("connection", (webSocket, request) => this.#serve(webSocket, request));
    server.listen(this.#port, "127.0.0.1");
    await once(server, "listening");
    this.#port = (server.address() as AddressInfo).port;
    this.#server = server;
  }

  /** Terminates all connections and stops listening, as if the process was killed. */
  stop(): void {
    this.#server?.close();
    this.#server?.closeAllConnections();
    this.#server = null;
    this.drop();
  }

  /** Terminates all connections, but accepts new ones. */
  drop(): void {
    for (const connection of this.connections) connection.drop();
    this.connections.clear();
  }

  #serve(webSocket: WebSocket, request: IncomingMessage): void {
    this.opened += 1;
    this.upgrades.push(request);
    const connection = new ScriptedConnection(webSocket, request.socket);
    this.connections.add(connection);
    webSocket.on("error", () => undefined);
    webSocket.on("close", () => this.connections.delete(connection));
    webSocket.on("message", (data) => void this.#take(String(data), connection));
  }

  async #take(text: string, connection: ScriptedConnection): Promise<void> {
    const { id, method, params } = JSON.parse(text) as { id: number; method: string; params: object };
    const call = { method, params, connection };
    const isStatus = method === "cluster/status";
    if (!isStatus) this.calls.push(call);
    const answer = isStatus ? this.status(call) : this.script(call);
    // Send synchronous answers before any other message.
    const answered = answer instanceof Promise ? await answer : answer;
    if (answered === SILENCE) return;
    const said = answered instanceof Rejection ? { error: errorOf(answered) } : { result: answered };
    connection.send(JSON.stringify({ jsonrpc: "2.0", id, ...said }));
  }
}

export interface StatusFacts {
  readonly id: string;
  readonly members: readonly { readonly id: string; readonly address: string }[];
  readonly leader: string | null;
  readonly term?: number;
  readonly cluster?: string;
}

export function statusOf({ id, members, leader, term = 1, cluster = "a-cluster" }: StatusFacts): ClusterStatus {
  return {
    clusterId: cluster,
    nodeId: id,
    role: leader === id ? "leader" : "follower",
    term,
    leader,
    commitIndex: 1,
    appliedIndex: 1,
    revision: 1,
    clockDifferenceMs: 0,
    members: members.map((member) => ({
      nodeId: member.id,
      address: member.address,
      voter: true,
      role: "voter",
      matchIndex: null,
      lastContactMs: null,
    })),
  };
}

function errorOf({ data }: Rejection): object {
  return { code: ERROR_CODES[data.code].rpcCode, message: `rejected with ${data.code}`, data };
}
