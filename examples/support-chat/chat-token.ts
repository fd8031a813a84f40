import { createHash, randomUUID } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { GatewayError, type RestClient } from "../../clients/typescript/src/index.ts";
import room from "./room.json" with { type: "json" };

/** Answers a customer's page with the ID of their private room, and a token for it. */
export async function serveChatToken(rest: RestClient, request: IncomingMessage, response: ServerResponse): Promise<void> {
  // A shop would take the ID from its sign-in. Here, a secret cookie identifies the customer.
  const secret = /(?:^|; )customer=([\w-]{36})/.exec(request.headers.cookie ?? "")?.[1] ?? randomUUID();
  const visitorId = createHash("sha256").update(secret).digest("hex").slice(0, 24);
  const roomId = `support-${visitorId}`;
  try {
    await rest.rooms.create({ body: { ...room, id: roomId, visibility: "private" } }).catch(async (error: unknown) => {
      if (!(error instanceof GatewayError && error.code === "ROOM_EXISTS")) throw error;
      // Any member can create a room with this ID, and would then read the customer's messages.
      const [existing, me] = await Promise.all([rest.rooms.read({ roomId }), rest.me.read()]);
      if (existing.body.createdBy !== me.body.userId) throw new Error(`Room ${roomId} belongs to another user.`);
    });
    const rooms = [{ roomId, send: ["message"], receive: ["message", "agent.failed"] }];
    const { token } = (await rest.roomTokens.create({ body: { visitorId, rooms } })).body;
    const cookie = `customer=${secret}; HttpOnly; SameSite=Strict`;
    response.writeHead(200, { "content-type": "application/json", "cache-control": "no-store", "set-cookie": cookie });
    response.end(JSON.stringify({ roomId, token }));
  } catch (error) {
    process.stderr.write(`No token was issued: ${(error as Error).message}\n`);
    response.writeHead(503).end();
  }
}
