import { once } from "node:events";
import type { AddressInfo, Socket } from "node:net";
import { setImmediate } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { type WebSocket, WebSocketServer } from "ws";
import { LIMITS } from "../../generated/gateway/limits.ts";
import type { Session, StateSnapshot, TextDelta } from "../../generated/gateway/types.ts";
import { PROTOCOL_VERSION, SUPPORTED_VERSIONS } from "../../generated/gateway/versions.ts";

/** A received message. */
export type Received = Record<string, unknown> & { type: string; ref: string };

/** A gateway that answers as scripted by the test. */
export class ScriptedGateway {
  readonly url: string;
  readonly #waiting: ((connection: ScriptedConnection) => void)[] = [];
  readonly #connections: ScriptedConnection[] = [];

  private constructor(server: WebSocketServer) {
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    server.on("connection", (socket, request) => {
      const connection = new ScriptedConnection(socket, request.socket);
      const waiting = this.#waiting.shift();
      if (waiting === undefined) this.#connections.push(connection);
      else waiting(connection);
    });
  }

  static async start(): Promise<ScriptedGateway> {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0, path: "/ws" });
    onTestFinished(() => {
      for (const socket of server.clients) socket.terminate();
      server.close();
    });
    await once(server, "listening");
    return new ScriptedGateway(server);
  }

  /** Resolves with the next connection, before its handshake. */
  async accept(): Promise<ScriptedConnection> {
    return this.#connections.shift() ?? new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Resolves with the next connection, after its handshake. */
  async open(): Promise<ScriptedConnection> {
    const connection = await this.accept();
    connection.greet();
    return connection;
  }
}

/** A client's connection to a scripted gateway. */
export class ScriptedConnection {
  readonly socket: WebSocket;
  /** Resolves with the close code of the client. */
  readonly closed: Promise<number>;
  readonly #stream: Socket;
  readonly #received: Received[] = [];
  readonly #waiting: ((message: Received) => void)[] = [];

  constructor(socket: WebSocket, stream: Socket) {
    this.socket = socket;
    this.#stream = stream;
    this.closed = new Promise((resolve) => socket.once("close", resolve));
    socket.on("message", (data) => {
      const message = JSON.parse(String(data)) as Received;
      const waiting = this.#waiting.shift();
      if (waiting === undefined) this.#received.push(message);
      else waiting(message);
    });
  }

  /** Received messages that were not taken yet. */
  get unread(): readonly Received[] {
    return this.#received;
  }

  /** Takes the next message, which must have this type. */
  async next(type: string): Promise<Received> {
    const message = this.#received.shift() ?? (await new Promise<Received>((resolve) => this.#waiting.push(resolve)));
    if (message.type !== type) throw new Error(`Expected ${type}, got ${JSON.stringify(message)}`);
    return message;
  }

  /** Sends events in consecutive frames, which the client is likely to read at once. */
  send(...events: object[]): void {
    for (const event of events) this.socket.send(JSON.stringify(event));
  }

  /** Resolves when the client has read what was sent. */
  async roundTrip(): Promise<void> {
    const answered = once(this.socket, "pong");
    this.socket.ping();
    await answered;
  }

  /** Sends an event as over a slow link: its frame is split into pieces. @param onSent called after each one is read */
  async sendSlowly(event: object, count: number, onSent: () => void): Promise<void> {
    const payload = Buffer.from(JSON.stringify(event));
    const header = Buffer.from([0x81, 126, payload.length >> 8, payload.length & 0xff]);
    const frame = Buffer.concat([header, payload]);
    const size = Math.ceil(frame.length / count);
    for (let sent = 0; sent < frame.length; sent += size) {
      this.#stream.write(frame.subarray(sent, sent + size));
      // A client in this process reads it between two turns of the event loop.
      await setImmediate();
      await setImmediate();
      onSent();
    }
  }

  welcome(fields: object = {}): void {
    const server = { name: "scripted", version: "0" };
    this.send(
      { type: "welcome", protocolVersion: PROTOCOL_VERSION, supportedVersions: SUPPORTED_VERSIONS, requiresAuth: false, server, ...fields },
      { type: "connected", clientId: "00000000-0000-4000-8000-000000000000", heartbeatIntervalMs: LIMITS.heartbeatInterval, ts: 0 },
    );
  }

  authenticated(ref?: string): void {
    this.send({ type: "authenticated", ref, identity: { userId: "u", email: "", tenantId: "t", role: "owner", permissions: [] } });
  }

  /** Completes the handshake. */
  greet(): void {
    this.welcome();
    this.authenticated();
  }

  /** Answers a join request. */
  async admit(fields: Partial<StateSnapshot> = {}): Promise<Received> {
    const message = await this.next("join_session");
    this.send(snapshotOf(message, fields));
    return message;
  }

  ack(message: Received, fields: object = {}): void {
    this.send({ type: "ack", ref: message.ref, messageType: message.type, sessionId: message["sessionId"], ...fields });
  }

  refuse(message: Received, code: string, fields: object = {}): void {
    this.send({ type: "error", ref: message.ref, code, message: `rejected with ${code}`, messageType: message.type, ...fields });
  }

  close(code: number, reason = ""): void {
    this.socket.close(code, reason);
  }

  /** Terminates the connection. */
  drop(): void {
    this.socket.terminate();
  }
}

export const SESSION_ID = "11111111-1111-4111-8111-111111111111";
export const TURN_ID = "22222222-2222-4222-8222-222222222222";

/** Returns the answer to a join request. By default the log is empty, or ends at the given cursor. */
export function snapshotOf(message: Received, fields: Partial<StateSnapshot> = {}): StateSnapshot {
  const afterSeq = message["afterSeq"];
  const lastSeq = fields.lastSeq ?? (typeof afterSeq === "number" ? afterSeq : 0);
  return {
    type: "state_snapshot",
    ref: message.ref,
    session: sessionOf(String(message["sessionId"]), lastSeq),
    epoch: "epoch-1",
    lastSeq,
    resume: afterSeq === undefined ? "live" : "continued",
    replayFrom: (typeof afterSeq === "number" ? afterSeq : lastSeq) + 1,
    activeTurn: null,
    pendingRequests: [],
    queuedTurns: [],
    settings: { modes: null, options: [], commands: [] },
    participants: 1,
    ...fields,
  };
}

/** Returns a `text_delta` with a `seq`. */
export function delta(seq: number, fields: Partial<TextDelta> = {}): TextDelta {
  return { type: "text_delta", sessionId: SESSION_ID, turnId: TURN_ID, seq, ts: seq, text: `text ${seq}`, ...fields };
}

/** Returns a session that is idle. */
export function sessionOf(id: string, lastSeq = 0): Session {
  const createdAt = "2026-01-01T00:00:00.000Z";
  return {
    id,
    name: "A session",
    agentType: "echo",
    status: "inactive",
    projectId: null,
    metadata: {},
    archived: false,
    createdAt,
    updatedAt: createdAt,
    lastSeq,
    createdBy: "u",
    usage: { inputTokens: 0, outputTokens: 0, cost: null },
  };
}
