import { randomUUID } from "node:crypto";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import type { ACP_METHOD_NEEDS } from "../../../../generated/gateway/access-tables.ts";
import { CLOSE_CODES } from "../../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { isSameCaller, type Membership } from "../../../core/request/membership.ts";
import type { AccessHolder, Authenticated, OpenAccess } from "../../../identity/people/access/open-access.ts";
import type { UpgradeGuard } from "../../websocket/upgrade-guard.ts";
import type { AcpConnection } from "../acp-connection.ts";
import type { AcpGateway } from "../acp-gateway.ts";
import { type RpcMessage, readRpcMessageInSlices, rejectionFrame } from "../json-rpc.ts";
import { HttpChannel, type StreamResponse } from "./http-channel.ts";

/** Header with the ID of the connection that a request belongs to. */
export const CONNECTION_HEADER = "acp-connection-id";
/** Header with the ID of the session that a request concerns. */
export const SESSION_HEADER = "acp-session-id";

/** Methods that require the session header: those for a session that the connection has opened. For others it is optional. */
const SESSION_METHODS: ReadonlySet<string> = new Set<keyof typeof ACP_METHOD_NEEDS>([
  "session/prompt",
  "session/cancel",
  "session/set_mode",
  "session/set_config_option",
  "session/close",
]);
/** WebSocket close code for a client that has disconnected by itself. */
const NORMAL_CLOSURE = 1000;

export interface HttpBindingOptions {
  /** Loads the ACP gateway on first use. */
  readonly gateway: () => Promise<AcpGateway>;
  readonly guard: UpgradeGuard;
  readonly access: OpenAccess;
  /** Prefix of the IDs of connections, by which other gateways find this one. Empty by default. */
  readonly idPrefix?: string;
}

/** A POST request. */
export interface PostedMessage {
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
  /** IP address of the client. */
  readonly address: string;
}

/** Response to a POST request. */
export type PostAnswer =
  /** The message was accepted. Its response is sent on a stream. */
  | { readonly status: 202 }
  /** A response of the protocol. */
  | { readonly status: 200 | 400; readonly json: string; readonly connectionId?: string };

/** A client's connection, which its requests share. */
interface HttpConnection {
  readonly channel: HttpChannel;
  readonly connection: AcpConnection;
  /** The member whose token opened the connection; null if it was opened without one. */
  readonly openedBy: Membership | null;
}

/**
 * Serves the Agent Client Protocol over HTTP. Clients send each message with a POST request, and receive messages on streams
 * of server-sent events that they open with GET. `initialize` opens a connection and is answered directly.
 *
 * A connection opened with a token requires a token of the same user, or the same API key, for every request. If it was opened without a token and
 * authenticated later, its ID is sufficient, which cannot be guessed.
 */
export class AcpHttpBinding {
  readonly #options: HttpBindingOptions;
  readonly #connections = new Map<string, HttpConnection>();
  /** All channels, including closed ones whose streams have not ended. */
  readonly #channels = new Set<HttpChannel>();

  constructor(options: HttpBindingOptions) {
    this.#options = options;
  }

  /**
   * Authenticates a request.
   *
   * @returns null if it has no token
   * @throws GatewayError SHUTTING_DOWN, FORBIDDEN, AUTH_FAILED, AUTH_RATE_LIMITED
   */
  async authenticate(request: IncomingMessage): Promise<Authenticated | null> {
    const { guard } = this.#options;
    guard.check(request);
    return guard.authenticate(request, null, guard.callerOf(request));
  }

  /** Returns the client's IP address. */
  addressOf(request: IncomingMessage): string {
    return this.#options.guard.callerOf(request);
  }

  /** Returns the maximum size of a request's body in bytes. It is lower for unauthenticated clients. */
  bodyLimit(headers: IncomingHttpHeaders, caller: Authenticated | null): number {
    const connection = this.#connections.get(headerValue(headers, CONNECTION_HEADER) ?? "")?.connection;
    const isKnown = caller !== null || (connection?.membership ?? null) !== null;
    return isKnown ? LIMITS.acpFrameBytes : LIMITS.unauthenticatedFrameBytes;
  }

  /**
   * Processes a message.
   *
   * @throws GatewayError INVALID_MESSAGE if a header is missing or invalid, NOT_FOUND if the connection does not exist
   */
  async post({ headers, body, address }: PostedMessage, caller: Authenticated | null): Promise<PostAnswer> {
    const message = await readRpcMessageInSlices(body);
    if (message.kind === "refused") return { status: 400, json: rejectionFrame(message.id, message.rejection) };
    if (message.kind === "request" && message.method === "initialize") {
      if (headers[CONNECTION_HEADER] !== undefined)
        throw misplaced(CONNECTION_HEADER, "must be omitted, because initialize opens a new connection");
      if (message.id === null) throw invalidField("/id", "must not be null");
      return this.#open(message, caller, address);
    }
    const { channel, connection } = this.#find(headers, caller);
    checkSession(message, headers);
    const handled = channel.requestStarted();
    try {
      await channel.ready();
      if (!channel.isOpen) throw unknownConnection();
      const gateway = await this.#options.gateway();
      // A new token extends the lifetime of the connection.
      if (caller !== null && isSameCaller(connection.membership, caller.membership)) gateway.renew(connection, caller);
      void gateway.receive(connection, message);
    } finally {
      handled();
    }
    return { status: 202 };
  }

  /**
   * Opens a stream of messages: for a session with `Acp-Session-Id`, else for the connection.
   *
   * @throws GatewayError INVALID_MESSAGE, NOT_FOUND; CONFLICT if the stream is already open; INVALID_STATE if too many are
   *   open
   */
  get(headers: IncomingHttpHeaders, caller: Authenticated | null, response: StreamResponse): AsyncGenerator<Buffer> {
    const { channel } = this.#find(headers, caller);
    const stream = channel.open(headerValue(headers, SESSION_HEADER) ?? null, response);
    // The token of the stream may be of another session than that of the connection. It may expire before the connection does.
    if (caller !== null && !response.over.aborted) {
      const { access } = this.#options;
      const holder: AccessHolder = { accessEnded: ({ closeCode, reason }) => channel.close(closeCode, reason) };
      response.over.addEventListener("abort", () => access.release(holder), { once: true });
      access.hold(holder, { ...caller, expiresAt: null });
    }
    return stream;
  }

  /**
   * Closes a connection.
   *
   * @throws GatewayError INVALID_MESSAGE, NOT_FOUND
   */
  delete(headers: IncomingHttpHeaders, caller: Authenticated | null): void {
    this.#find(headers, caller).channel.close(NORMAL_CLOSURE, "The client has left.");
  }

  /** Closes all connections. Resolves when all streams have ended. */
  async closeAll(): Promise<void> {
    const channels = [...this.#channels];
    for (const channel of channels) channel.close(CLOSE_CODES.SHUTDOWN, "The gateway shuts down.");
    await Promise.all(channels.map((channel) => channel.over()));
  }

  async #open(message: RpcMessage, caller: Authenticated | null, address: string): Promise<PostAnswer> {
    const gateway = await this.#options.gateway();
    const clientId = randomUUID();
    const connectionId = `${this.#options.idPrefix ?? ""}${clientId}`;
    const channel = new HttpChannel({
      address,
      onClosed: () => {
        this.#connections.delete(connectionId);
        gateway.disconnected(connection);
        void channel.over().then(() => this.#channels.delete(channel));
      },
    });
    const connection = gateway.connect(clientId, channel, caller);
    this.#channels.add(channel);
    this.#connections.set(connectionId, { channel, connection, openedBy: caller?.membership ?? null });
    const answer = channel.next();
    void gateway.receive(connection, message);
    const json = await answer;
    if (json === null) throw unknownConnection();
    return { status: 200, json, connectionId };
  }

  /** Finds the connection of a request. Connections of other users are treated as unknown. */
  #find(headers: IncomingHttpHeaders, caller: Authenticated | null): HttpConnection {
    const id = headerValue(headers, CONNECTION_HEADER);
    if (id === undefined) throw misplaced(CONNECTION_HEADER, "is required");
    const found = this.#connections.get(id);
    if (found === undefined || !found.channel.isOpen || !belongsTo(found, caller)) throw unknownConnection();
    return found;
  }
}

function belongsTo({ connection, openedBy }: HttpConnection, caller: Authenticated | null): boolean {
  if (caller === null) return openedBy === null;
  const owner = connection.membership ?? openedBy;
  if (owner === null) return true;
  const { tenantId, userId, key } = caller.membership;
  // An API key may have fewer permissions than its owner, whose connection it must not use.
  return owner.tenantId === tenantId && owner.userId === userId && owner.key?.id === key?.id;
}

/** @throws GatewayError INVALID_MESSAGE if the session header is missing or does not match the message */
function checkSession(message: RpcMessage, headers: IncomingHttpHeaders): void {
  if (message.kind !== "request" && message.kind !== "notification") return;
  const { sessionId } = message.params;
  const given = headerValue(headers, SESSION_HEADER);
  if (given === undefined && SESSION_METHODS.has(message.method)) throw misplaced(SESSION_HEADER, "is required");
  if (given !== undefined && typeof sessionId === "string" && given.toLowerCase() !== sessionId.toLowerCase()) {
    throw misplaced(SESSION_HEADER, "must match the sessionId of the message");
  }
}

function headerValue(headers: IncomingHttpHeaders, name: string): string | undefined {
  const value = headers[name];
  return typeof value === "string" && value !== "" ? value : undefined;
}

function misplaced(header: string, message: string): GatewayError {
  return invalidField(`/headers/${header}`, message);
}

function unknownConnection(): GatewayError {
  return new GatewayError("NOT_FOUND", "The connection does not exist. Open a new one with initialize.");
}
