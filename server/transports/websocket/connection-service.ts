import type {
  AuthenticateReceived,
  ConnectionHandlers,
  JoinSessionReceived,
  LeaveSessionReceived,
  PingReceived,
} from "../../../generated/gateway/handlers.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeError } from "../../../generated/gateway/serializers.ts";
import { type EventSource, planReplay } from "../../../packages/event-log/replay.ts";
import { isDelayed, StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { VisitorAccess } from "../../core/request/visitor.ts";
import { type Authenticator, ROOM_TOKEN } from "../../identity/people/auth/authenticator.ts";
import { lifetimeOf } from "../../identity/people/visitors/room-tokens.ts";
import { visibleTo } from "../../sessions/errors.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import { replayFailure } from "../../sessions/log/replay-failure.ts";
import type { Admission } from "./admission.ts";
import type { ClientCall, ClientConnection } from "./client-connection.ts";

export interface ConnectionServiceOptions extends Pick<ModuleContext, "now"> {
  authenticator: Authenticator;
  admission: Admission;
  broadcaster: Broadcaster;
  events: EventSource;
  /** Whether connections without a token belong to the developer. */
  devMode: boolean;
}

/** Handles messages about the connection itself: authentication, joining and leaving sessions, pings. */
export class ConnectionService implements ConnectionHandlers<ClientCall> {
  readonly #options: ConnectionServiceOptions;

  constructor(options: ConnectionServiceOptions) {
    this.#options = options;
  }

  async authenticate({ token }: AuthenticateReceived, call: ClientCall) {
    const connection = connectionOf(call);
    const { authenticator, admission, devMode, now } = this.#options;
    // A client that shows a room token must not remain the developer, even if the token is rejected.
    if (devMode && token.startsWith(ROOM_TOKEN) && !(connection.membership instanceof VisitorAccess)) admission.restart(connection);
    const authenticated = await authenticator.roomClient(token, connection.address, connection.membership);
    admission.admit(connection, authenticated);
    return { identity: authenticated.membership.identity, ...lifetimeOf(authenticated, now()) };
  }

  async joinSession({ type, sessionId, afterSeq, epoch }: JoinSessionReceived, call: ClientCall) {
    const connection = connectionOf(call);
    const { session } = call;
    const { broadcaster, events } = this.#options;
    if (!connection.hasJoined(sessionId) && connection.joinedCount >= LIMITS.joinedSessions) {
      throw new GatewayError("INVALID_STATE", `The connection has joined ${LIMITS.joinedSessions} sessions already. Leave one first.`, {
        sessionId,
      });
    }
    const cursor = { ...(afterSeq === undefined ? {} : { afterSeq }), ...(epoch === undefined ? {} : { epoch }) };
    await session.lastSettings.load();
    // Access may have been withdrawn meanwhile.
    visibleTo(call.membership.userId, session);
    // No event is appended before the next await, so snapshot, cursor and subscription are consistent.
    const snapshot = session.snapshot();
    const plan = planReplay(cursor, snapshot);
    const replay = connection.join(session.log, events, plan.afterSeq);
    // The connection has closed since the request.
    if (replay === null) throw new GatewayError("INVALID_STATE", "The connection is closed.", { sessionId });
    broadcaster.joinLog(sessionId, connection);
    // Send the snapshot only once all events that it includes are committed.
    await session.log.whenPersisted().catch((error: unknown) => {
      this.#leave(connection, sessionId);
      throw isDelayed(error) ? new StorageError("full", error.message) : error;
    });
    call.afterReply(() => {
      replay.run(snapshot.lastSeq).catch(async (error: unknown) => {
        const failure = await replayFailure(error, session, call.logger);
        this.#leave(connection, sessionId);
        connection.send(serializeError({ ...failure, messageType: type, sessionId }));
      });
    });
    return {
      ...snapshot,
      resume: plan.resume,
      replayFrom: plan.afterSeq + 1,
      participants: broadcaster.participants(sessionId).size,
    };
  }

  async leaveSession({ type, sessionId }: LeaveSessionReceived, call: ClientCall) {
    call.session.naming.exclude(connectionOf(call).clientId);
    this.#leave(connectionOf(call), sessionId);
    return { messageType: type, sessionId };
  }

  async ping({ ts }: PingReceived) {
    return { ts: this.#options.now(), ...(ts === undefined ? {} : { clientTs: ts }) };
  }

  #leave(connection: ClientConnection, sessionId: string): void {
    connection.leave(sessionId);
    this.#options.broadcaster.leaveLog(sessionId, connection);
  }
}

function connectionOf({ connection }: ClientCall): ClientConnection {
  if (connection === null) throw new Error("The call has no connection.");
  return connection;
}
