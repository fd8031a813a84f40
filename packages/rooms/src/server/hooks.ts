import { randomBytes } from "node:crypto";
import type { Socket } from "socket.io";
import type { RoomEvent } from "../core/events.ts";
import type { EventChange, RoomHooks } from "../core/hooks.ts";
import type { RoomUser } from "../core/participant.ts";
import { RoomError, type RoomErrorCode } from "../core/room-error.ts";
import { andThen } from "../core/time-limit.ts";
import type { RoomClient } from "../core/wire.ts";
import type { EventMessage } from "../protocol.ts";
import { ConnectionRejected } from "../socket-io/host.ts";
import { numberedMessageOf } from "../socket-io/packets.ts";
import type { DialogueConfig, HooksConfig } from "./config.ts";
import type { Handles } from "./handles.ts";
import type { Identity } from "./identity.ts";
import type { Result } from "./result.ts";

/** Converts the hooks of an application to those of the core. Hooks that it does not have stay absent, as they would cost time. */
export function roomHooks(config: Pick<DialogueConfig, "hooks" | "onConnect">, handles: Handles): RoomHooks {
  const { socket = {}, clients = {}, rooms = {}, events = {} } = config.hooks ?? {};
  const { context } = handles;
  const { beforeJoin, onJoined, onLeft } = clients;
  const { onCreated, onUpdated, onDeleted } = rooms;
  const { beforeEach, afterEach, onCleanup, onLoad } = events;
  const ofConnection = (ofSocket: NonNullable<HooksConfig["socket"]>["onConnect"], ...ofClient: DialogueConfig["onConnect"][]) =>
    (ofSocket ?? ofClient.find(Boolean)) &&
    (async (client: RoomClient) => {
      const handle = handles.client(client);
      // Each runs even if another throws.
      await Promise.all([
        (async () => ofSocket?.({ context, clientSocket: handle.socket }))(),
        ...ofClient.map(async (hook) => hook?.(handle)),
      ]);
    });
  const hooks: { [Name in keyof RoomHooks]-?: ((...args: Parameters<NonNullable<RoomHooks[Name]>>) => unknown) | undefined } = {
    onConnected: ofConnection(socket.onConnect, clients.onConnected, config.onConnect),
    onDisconnected: ofConnection(socket.onDisconnect, clients.onDisconnected),
    beforeJoin:
      beforeJoin &&
      ((client, room) =>
        andThen(beforeJoin({ context, client: handles.client(client), roomId: room.id, room: handles.room(room) }), (result) =>
          accepted(result, "beforeJoin", "JOIN_DENIED"),
        )),
    onJoined: onJoined && ((client, room) => onJoined(handles.client(client), room.id)),
    onLeft: onLeft && ((client, room) => onLeft(handles.client(client), room.id)),
    onCreated: onCreated && ((room) => onCreated(handles.room(room))),
    onUpdated: onUpdated && ((room) => onUpdated(handles.room(room))),
    onDeleted: onDeleted && ((room) => onDeleted(room.id)),
    beforeEach:
      beforeEach &&
      ((draft, { id: roomId }) => {
        const message = { ...draft, roomId, timestamp: Date.now() } as EventMessage;
        const before = tryStringify(draft.data);
        return andThen(beforeEach({ context, roomId, message, from: draft.from }), (result) => {
          const { data, meta } = accepted(result, "beforeEach", "VALIDATION_FAILED") ?? message;
          // Unchanged data is not checked again: a schema that converts it may reject its own output.
          return { meta, ...(tryStringify(data) !== before && { data }) } as EventChange;
        });
      }),
    afterEach:
      afterEach &&
      ((event, { id: roomId }, recipientCount) => afterEach({ context, roomId, message: numberedMessageOf(event), recipientCount })),
    onEvicted: onCleanup && ((room, name, evicted) => onCleanup(room.id, name, evicted.map(numberedMessageOf).reverse())),
    loadOlder: onLoad && (async (room, name, start, end) => (await onLoad(room.id, name, start, end)).slice(0, end - start).map(eventOf)),
  };
  return hooks as RoomHooks;
}

/**
 * Decides who a client is. Without the hook, it is a guest: a client could claim any name.
 *
 * @param earlier user of the connection that it resumes
 * @throws ConnectionRejected
 */
export async function authenticate(
  hooks: HooksConfig,
  { context }: Handles,
  socket: Socket,
  earlier: RoomUser | undefined,
): Promise<RoomUser> {
  const authData = socket.handshake.auth;
  if (hooks.socket?.authenticate === undefined) {
    const { token: _, ...meta } = authData;
    const userId = earlier?.id ?? `guest-${randomBytes(9).toString("hex")}`;
    return { id: userId, auth: { userId, meta } satisfies Identity };
  }
  const result = checked(await hooks.socket.authenticate({ context, clientSocket: socket, authData }), "authenticate");
  if (result.isErr) throw new ConnectionRejected("UNAUTHENTICATED", String(result.error));
  const auth = result.value;
  const { sub: userId, name } = auth?.jwt ?? {};
  if (typeof userId !== "string" || userId === "")
    throw new TypeError("authenticate must return Ok({ jwt: { sub } }) with the ID of the user.");
  return { id: userId, ...(typeof name === "string" && { name }), auth: { userId, meta: { ...auth.meta }, auth } satisfies Identity };
}

/** Returns the value of a hook's result. @throws RoomError if it is an error */
function accepted<Value>(returned: Result<Value>, hook: string, code: RoomErrorCode): Value {
  const result = checked(returned, hook);
  if (result.isErr) throw new RoomError(code, String(result.error));
  return result.value;
}

/** @throws TypeError if a hook has returned something else, so that a forgotten `return` admits nobody */
function checked<Value>(result: Result<Value>, hook: string): Result<Value> {
  if (result?.isOk !== true && result?.isErr !== true) throw new TypeError(`${hook} must return Ok(…) or Err(…).`);
  return result;
}

/** Converts an event that the application has stored. It has number 0 unless the application has kept its own. */
function eventOf({ event, roomId, data, from, timestamp, meta, seq = 0 }: EventMessage & { readonly seq?: number }): RoomEvent {
  return { event, roomId, data, from, ts: timestamp, seq, ...(meta !== undefined && { meta }) };
}

/** Returns JSON for comparisons. Data that has none is rejected later. */
function tryStringify(data: unknown): string | null {
  try {
    return JSON.stringify(data);
  } catch {
    return null;
  }
}
