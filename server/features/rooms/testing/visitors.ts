import { expect } from "vitest";
import type { NewRoomToken, RoomGrant, RoomToken } from "../../../../generated/gateway/types.ts";
import { SseClient } from "../../../test/fixtures/sse-client.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";
import { joinRoom, OWNER } from "./rooms-gateway.ts";
import { collect, nextEvent, openSocket } from "./socket-io-client.ts";

export const CHAT_GRANT: RoomGrant = { roomId: "chat", send: ["message"], receive: ["message"] };

/** Returns a room token, by default that of the visitor `eve` with `CHAT_GRANT`. */
export async function issue(gateway: TestGateway, fields: Partial<NewRoomToken> = {}, token = OWNER): Promise<string> {
  const body = { visitorId: "eve", rooms: [CHAT_GRANT], ...fields };
  const response = await gateway.request("POST", "/api/v1/room-tokens", { token, body });
  expect(response.status).toBe(200);
  return ((await response.json()) as RoomToken).token;
}

export async function revoke(gateway: TestGateway, visitorId = "eve"): Promise<void> {
  expect((await gateway.request("POST", "/api/v1/room-tokens/revoke", { token: OWNER, body: { visitorId } })).status).toBe(204);
}

/** Joins the room `chat` on `/ws`, by Socket.IO and with a stream. */
export async function visit(gateway: TestGateway, token: string) {
  const client = await gateway.connect(token);
  const joined = await joinRoom(client, "chat");
  const socket = openSocket(gateway.url, { auth: { token }, transports: ["websocket"], reconnection: false });
  const received = collect(socket);
  const disconnected = nextEvent(socket, "disconnect");
  const greeting = await nextEvent(socket, "dialogue:connected");
  expect(await socket.emitWithAck("dialogue:join", { roomId: "chat" })).toMatchObject({ ok: true });
  const stream = await SseClient.open(`${gateway.url}/api/v1/rooms/chat/events?roomToken=${token}`);
  await stream.next("room_synced");
  return {
    ...{ client, joined, socket, received, greeting, stream },
    ended: Promise.all([client.closed, disconnected, stream.ended]),
    /** Sends a new token on both sockets, and returns their replies. */
    renew: (next: string) =>
      Promise.all([client.ask({ type: "authenticate", token: next }), socket.emitWithAck("dialogue:authenticate", { token: next })]),
  };
}
