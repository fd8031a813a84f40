import { CLOSE_CODES, type CloseCode } from "../../../generated/gateway/close-codes.ts";
import type { Handlers } from "../../../generated/gateway/handlers.ts";
import { KEYED_MESSAGES } from "../../../generated/gateway/keyed-messages.ts";
import { serializeError } from "../../../generated/gateway/serializers.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { Metrics } from "../../core/observability/metrics.ts";
import { authorize, checkPermission, type SessionFinder } from "../../core/request/authorize.ts";
import { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { SMALL_JSON } from "../../core/util/sliced-json.ts";
import type { Denials } from "../../features/audit/denials.ts";
import type { NoteDeviceWork } from "../../features/pairing/device-work-module.ts";
import type { SessionForker } from "../../sessions/api/forking/session-forker.ts";
import { unlessDeleted } from "../../sessions/errors.ts";
import type { Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { type DecodedMessage, decode, decodeLarge, type Undecodable } from "./decode.ts";
import type { Lifecycle } from "./lifecycle.ts";
import type { RateLimitResult } from "./message-rate.ts";
import { awaitClone, needsClone } from "./needs-clone.ts";
import { needsWorker } from "./needs-worker.ts";

/** The connection of a client, as the pipeline uses it. */
export interface MessageConnection extends Subscriber {
  readonly clientId: string;
  /** The client's IP address. */
  readonly address: string;
  /** Null before the connection is authenticated. */
  readonly membership: Membership | null;
  /** Whether the gateway has closed it, rather than its client. */
  readonly wasClosed: boolean;
  /** Counts a message towards its rate limit. */
  admit(type: string, arrivedAt: number, message?: DecodedMessage["message"]): RateLimitResult;
  send(json: string): void;
  reply(json: string): Promise<void> | undefined;
  close(code: CloseCode, reason: string): void;
}

/** Decides which gateway of a cluster handles a message. */
export interface MessageRouter<Connection> {
  /**
   * @param handle handles the message on this gateway, and returns its outcome; may throw `OwnedElsewhereError`
   * @returns the outcome, once the message has been answered
   * @throws GatewayError that has not been sent yet
   */
  route(connection: Connection, frame: Buffer, decoded: DecodedMessage, handle: () => Promise<string>): Promise<string>;
}

export interface MessagePipelineOptions<Connection> extends Pick<ModuleContext, "tracing" | "logger"> {
  handlers: Handlers<Call<SessionRuntime, Connection>>;
  sessions: SessionFinder<SessionRuntime>;
  forker: Pick<SessionForker, "whenCloned">;
  lifecycle: Lifecycle;
  /** Null for the clients of another gateway, which counts their messages. */
  metrics: Metrics | null;
  /** Records messages that were rejected for lack of a permission. */
  denials: Pick<Denials, "add">;
  noteDeviceWork: NoteDeviceWork;
  /** Calls `handle` unless the message repeats an `idempotencyKey`. In that case it returns what the first call has returned. */
  handleOnce: (membership: Membership, message: DecodedMessage["message"], handle: () => Promise<string>) => Promise<string | null>;
  /** Absent if the gateway is alone. */
  router?: MessageRouter<Connection> | undefined;
}

/** Fields of a message that the error echoes. */
interface Addressee {
  ref?: string;
  messageType?: string;
  sessionId?: string;
}

/**
 * Processes client messages: decode, authenticate, limit the rate, authorize, handle, reply. The event log commits and publishes.
 * Messages of one connection are handled one after the other, so replies arrive in order.
 */
export class MessagePipeline<Connection extends MessageConnection> {
  readonly #options: MessagePipelineOptions<Connection>;

  constructor(options: MessagePipelineOptions<Connection>) {
    this.#options = options;
  }

  /** Handles one frame. Resolves with its outcome when it has been answered; never rejects. @param arrivedAt time on the clock of `performance.now()` */
  async receive(connection: Connection, frame: Buffer, isBinary: boolean, arrivedAt: number): Promise<string> {
    const start = performance.now();
    const decoded = isBinary || frame.length <= SMALL_JSON ? decode(frame, isBinary) : await decodeLarge(frame);
    const type = "row" in decoded ? decoded.row.type : "";
    const rateLimit = connection.admit(type, arrivedAt, "row" in decoded ? decoded.message : undefined);
    const span = this.#options.tracing.start(`ws ${type}`, { "diminuendo.message": type, "diminuendo.client_id": connection.clientId });
    const outcome =
      "rejection" in decoded ? this.#reject(connection, rateLimit, decoded) : await this.#route(connection, rateLimit, frame, decoded);
    span.end(outcome === "ok" ? undefined : outcome);
    this.#options.metrics?.recordMessage({ type, outcome, durationMs: performance.now() - start });
    if (rateLimit.kind === "flooding") connection.close(CLOSE_CODES.FLOODING, "The connection exceeded the message rate for too long.");
    return outcome;
  }

  #route(connection: Connection, rateLimit: RateLimitResult, frame: Buffer, decoded: DecodedMessage): Promise<string> {
    const { router } = this.#options;
    // Pings must be answered while the database is unreachable, and rejected messages must not load it.
    if (router === undefined || decoded.row.type === "ping" || rateLimit.kind !== "admitted") {
      return this.#handle(connection, rateLimit, decoded);
    }
    return router
      .route(connection, frame, decoded, () => this.#handle(connection, rateLimit, decoded))
      .catch((error: unknown) => {
        const rejection = toGatewayError(error, () => this.#logFor(connection, decoded.message));
        return this.#sendError(connection, rejection, addresseeOf(decoded.message));
      });
  }

  /** @throws OwnedElsewhereError if there is a router */
  async #handle(connection: Connection, rateLimit: RateLimitResult, { row, message }: DecodedMessage): Promise<string> {
    const logger = () => this.#logFor(connection, message);
    try {
      this.#options.lifecycle.check();
      const { membership } = connection;
      if (membership === null && !row.beforeAuthentication) {
        throw new GatewayError("UNAUTHENTICATED", "Authenticate first.");
      }
      checkLimit(rateLimit);
      const execute = () => this.#execute(connection, { row, message }, logger);
      const isKeyed = message["idempotencyKey"] !== undefined && KEYED_MESSAGES.includes(row.type);
      if (membership === null || !isKeyed || connection.wasClosed) await execute();
      else {
        // The key is looked up before the session, which the first message may have deleted.
        checkPermission(row, message, membership);
        const handle = async () => row.serializeReply({ ...(await execute()), ref: undefined } as never);
        const earlier = await this.#options.handleOnce(membership, message, handle);
        if (earlier !== null) await connection.reply(withRef(earlier, message.ref));
      }
      return "ok";
    } catch (error) {
      if (error instanceof OwnedElsewhereError && this.#options.router !== undefined) throw error;
      const rejection = toGatewayError(error, logger);
      const { membership, address, clientId } = connection;
      if (rejection.code === "FORBIDDEN" && membership !== null) {
        this.#options.denials.add({ membership, address, correlationId: clientId, action: message.type });
      }
      return this.#sendError(connection, rejection, addresseeOf(message));
    }
  }

  /** Authorizes and handles a message. Sends its reply, and returns it. */
  async #execute(connection: Connection, { row, message }: DecodedMessage, logger: () => Logger): Promise<object> {
    const { membership } = connection;
    const session = membership === null ? null : await authorize(row, message, membership, this.#options.sessions);
    if (session?.workspace.lacksFolder && needsWorker(row.type)) await session.workspace.restoreFolder();
    // Drop queued messages if the gateway has closed the connection. If the client has closed it, handle them.
    if (connection.wasClosed) throw new GatewayError("INVALID_STATE", "The connection is closed.");
    const { address, clientId: correlationId } = connection;
    const call = new Call({ membership, connection, session, http: null, address, correlationId, logger });
    if (session !== null) session.runningRequests++;
    try {
      if (needsClone(row.type)) await awaitClone(this.#options.forker, call);
      const reply = (await row.handle(this.#options.handlers, message, call)) as { ref?: string };
      if (membership?.pairedDeviceId !== undefined) await this.#options.noteDeviceWork(membership, row.type, message, reply);
      if (message.ref !== undefined) reply.ref = message.ref;
      const sending = connection.reply(row.serializeReply(reply as never));
      if (sending !== undefined) await sending;
      return reply;
    } catch (error) {
      throw await unlessDeleted(error, session);
    } finally {
      if (session !== null) session.runningRequests--;
      call.replied();
    }
  }

  #logFor({ clientId, address, membership }: Connection, message: DecodedMessage["message"]): Logger {
    return this.#options.logger.child({
      clientId,
      address,
      ...(membership === null ? {} : { tenantId: membership.tenantId, userId: membership.userId }),
      ...addresseeOf(message),
    });
  }

  #reject(connection: Connection, rateLimit: RateLimitResult, { rejection, ...addressee }: Undecodable): string {
    try {
      checkLimit(rateLimit);
    } catch (limited) {
      return this.#sendError(connection, limited as GatewayError, addressee);
    }
    return this.#sendError(connection, rejection, addressee);
  }

  #sendError(connection: Connection, { code, message, data }: GatewayError, addressee: Addressee): string {
    connection.send(serializeError({ ...addressee, ...data, code, message }));
    return code;
  }
}

function withRef(reply: string, ref: string | undefined): string {
  return ref === undefined ? reply : `${reply.slice(0, -1)},"ref":${JSON.stringify(ref)}}`;
}

function checkLimit(rateLimit: RateLimitResult): void {
  if (rateLimit.kind === "admitted") return;
  throw new GatewayError("RATE_LIMITED", "Too many messages.", { retryAfterMs: rateLimit.retryAfterMs });
}

function addresseeOf({ type, ref, sessionId }: DecodedMessage["message"]): Addressee {
  return { messageType: type, ...(ref === undefined ? {} : { ref }), ...(sessionId === undefined ? {} : { sessionId }) };
}
