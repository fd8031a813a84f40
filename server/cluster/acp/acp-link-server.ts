import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { WebSocketServer } from "ws";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import type { AcpChannel, MessageRoute } from "../../transports/acp/acp-channel.ts";
import type { AcpConnection } from "../../transports/acp/acp-connection.ts";
import type { AcpGateway } from "../../transports/acp/acp-gateway.ts";
import type { AcpRouting } from "../../transports/acp/acp-routing.ts";
import type { RpcRequest } from "../../transports/acp/json-rpc.ts";
import { AcpSocket } from "../../transports/acp/transport/acp-socket.ts";
import { AcpOnDemand } from "../../transports/acp/transport/on-demand.ts";
import type { Lifecycle } from "../../transports/pipeline/lifecycle.ts";
import type { Heartbeat } from "../../transports/websocket/heartbeat.ts";
import type { PeerAccess } from "../relay/owner-search.ts";
import { type Members, restoreCaller } from "../relay/relayed-caller.ts";
import { type AcpLinkQuery, type FromOwner, sessionIn, type ToOwner } from "./acp-link-protocol.ts";
import { ArrivalOrder } from "./arrival-order.ts";

export interface AcpLinkServerOptions extends Omit<RelayedAcpClientOptions, "gateway" | "gateways"> {
  /** Creates an ACP gateway. It serves only relayed clients, which stay while this gateway drains. */
  readonly loadGateway: (lifecycle: Lifecycle) => Promise<AcpGateway>;
  readonly peers: PeerAccess;
  readonly heartbeat: Heartbeat;
}

/** Accepts the links of ACP clients of other gateways. */
export class AcpLinkServer {
  readonly #options: AcpLinkServerOptions;
  readonly #gateway: AcpOnDemand;
  readonly #clients = new Set<RelayedAcpClient>();
  // The gateway of the client has limited the size of messages.
  readonly #upgrades = new WebSocketServer({ noServer: true, clientTracking: false, perMessageDeflate: false, maxPayload: 0 });

  constructor(options: AcpLinkServerOptions) {
    this.#options = options;
    this.#gateway = new AcpOnDemand(() => options.loadGateway(options.lifecycle));
  }

  /** Closes the links of the clients that have a session open. They resume it at its next owner. */
  closeSession(sessionId: string): void {
    for (const client of this.#clients) void client.closeIfOpen(sessionId);
  }

  /** Closes every link once its open calls are answered. Resolves when all have closed. */
  closeAll(): Promise<void> {
    return this.#gateway.closeAll();
  }

  /** Handles an upgrade that the peer port has authenticated. Never rejects. */
  async upgrade(request: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
    const { peers, heartbeat, lifecycle, logger } = this.#options;
    socket.on("error", () => socket.destroy());
    const gateway = await this.#gateway.get().catch((error: unknown) => void logger.error({ error }, "loading the ACP gateway failed"));
    if (gateway === undefined || lifecycle.isEnding) {
      socket.destroy();
      return;
    }
    const query = Object.fromEntries(new URLSearchParams(request.url?.split("?")[1])) as AcpLinkQuery;
    this.#upgrades.handleUpgrade(request, socket, head, (webSocket) => {
      const link = new AcpSocket(webSocket, socket, query.address);
      const client = new RelayedAcpClient(query, link, { ...this.#options, gateway, gateways: peers.gateways });
      const cancel = peers.search.whenGone(query.from, () => socket.destroy());
      this.#clients.add(client);
      heartbeat.add(link);
      socket.on("data", () => link.markAlive());
      webSocket.on("message", (frame) => client.receive(frame as Buffer));
      // The `close` event that follows does all cleanup.
      webSocket.on("error", () => undefined);
      webSocket.on("close", () => {
        cancel();
        this.#clients.delete(client);
        heartbeat.remove(link);
        client.closed();
      });
    });
  }
}

interface RelayedAcpClientOptions extends Pick<ModuleContext, "gateways" | "logger"> {
  readonly gateway: AcpGateway;
  readonly members: Members;
  /** The lifecycle of the peer port. */
  readonly lifecycle: Lifecycle;
}

/** An ACP client of another gateway, at the owner's end of a link. It is the channel and the routing of its connection. */
class RelayedAcpClient implements AcpChannel, AcpRouting {
  readonly address: string;
  readonly idPrefix: string;
  /** The gateway of the client enforces the limit of open sessions. */
  readonly sessionsElsewhere: ReadonlySet<string> = new Set();
  readonly #options: RelayedAcpClientOptions;
  readonly #socket: AcpSocket;
  readonly #connection: AcpConnection;
  readonly #order = new ArrivalOrder();
  readonly #numbers = new WeakMap<RpcRequest, number>();
  /** Resolves each probe that waits for its response, the oldest first. */
  readonly #probes: (() => void)[] = [];
  #isClosing = false;

  constructor({ clientId, address, idPrefix }: AcpLinkQuery, socket: AcpSocket, options: RelayedAcpClientOptions) {
    this.address = address;
    this.idPrefix = idPrefix;
    this.#options = options;
    this.#socket = socket;
    this.#connection = options.gateway.connect(clientId, this, null, () => this);
  }

  /** Handles a frame of the link. Closes the link if that fails. */
  receive(frame: Buffer): void {
    this.#obey(frame).catch((error: unknown) => {
      this.#options.logger.warn({ error, clientId: this.#connection.clientId }, "relayed connection failed");
      this.close(CLOSE_CODES.SHUTDOWN, "The link is closed.");
    });
  }

  /** Removes the client after the link has closed, and the messages before that have begun. */
  closed(): void {
    for (const resolve of this.#probes.splice(0)) resolve();
    void this.#order.start(null, () => this.#options.gateway.disconnected(this.#connection));
  }

  /** Closes the link if the client has a session open, after the response to a prompt that has just ended. */
  async closeIfOpen(sessionId: string): Promise<void> {
    if (!this.#connection.sessions.has(sessionId)) return;
    this.#isClosing = true;
    await this.#connection.answered();
    this.close(CLOSE_CODES.SHUTDOWN, "The session moves.");
  }

  get isOpen(): boolean {
    return this.#socket.isOpen;
  }

  send(json: string, { method, sessionId, answers }: MessageRoute): void {
    if (answers === undefined) this.#signal({ type: "message", method, sessionId }, json);
    else this.#signal({ type: "answer", number: this.#numberOf(answers), isOpen: this.#hasOpen(answers) }, json);
  }

  /** Resolves when the client itself has read most of what was sent, or when the link has closed. */
  drained(): Promise<void> {
    if (!this.isOpen) return Promise.resolve();
    this.#signal({ type: "probe" });
    return new Promise((resolve) => this.#probes.push(resolve));
  }

  pause(): void {
    // The gateway of the client counts the same calls, and stops reading.
  }

  resume(): void {
    // See `pause`.
  }

  close(code: number, reason: string): void {
    this.#socket.close(code, reason);
  }

  async call(request: RpcRequest, here: () => Promise<string>): Promise<string | null> {
    // The session may be another gateway's by now. The end of the link answers the request.
    if (this.#isClosing) return null;
    try {
      if (!this.#options.lifecycle.isEnding || this.#hasOpen(request)) return await here();
    } catch (error) {
      if (!(error instanceof OwnedElsewhereError)) throw error;
    }
    this.#signal({ type: "declined", number: this.#numberOf(request) });
    return null;
  }

  pass(_message: unknown, here: () => Promise<void>): Promise<void> {
    return here();
  }

  sessionDeleted(sessionId: string): void {
    this.#signal({ type: "deleted", sessionId });
  }

  leaveAll(): void {
    // A relayed client has no sessions on further gateways.
  }

  async #obey(frame: Buffer): Promise<void> {
    const { gateway, gateways, members } = this.#options;
    const connection = this.#connection;
    const signal = parseExact(frame.toString()) as ToOwner;
    switch (signal.type) {
      case "caller": {
        const restoring = gateways.sync().then(() => restoreCaller(signal.caller, members));
        return this.#order.start(restoring, (membership) => {
          connection.capabilities = signal.capabilities;
          gateway.admit(connection, { membership, expiresAt: null });
        });
      }
      case "request":
        this.#numbers.set(signal.request, signal.number);
        return this.#order.start(gateways.sync(), () => gateway.receive(connection, signal.request));
      case "message":
        return this.#order.start(null, () => gateway.receive(connection, signal.message));
      case "drained":
        this.#probes.shift()?.();
    }
  }

  #hasOpen(request: RpcRequest): boolean {
    return this.#connection.sessions.has(sessionIn(request) ?? "");
  }

  #numberOf(request: RpcRequest): number {
    return this.#numbers.get(request) ?? 0;
  }

  #signal(signal: FromOwner, json = ""): void {
    this.#socket.send(`${JSON.stringify(signal)}\n${json}`);
  }
}
