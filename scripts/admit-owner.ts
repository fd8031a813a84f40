import { createServer } from "node:http";
import type { Server } from "node:net";
import { admitOwnUser } from "../packages/network/peer-user.ts";
import { Layout } from "../server/core/storage/data-folder/layout.ts";
import { OwnerGate } from "../server/transports/http/owner-gate.ts";

/**
 * Gives a proxy in front of a gateway in dev mode the gateway's check of the user, because the gateway sees only the user of the proxy.
 * The first request decides for its connection.
 *
 * @param folder folder of the file `owner-key`
 */
export function admitOwner(proxy: Server, folder: string): void {
  if (["false", "0"].includes(process.env["OWNER_ONLY"] ?? "")) return;
  const gate = new OwnerGate(new Layout(folder));
  // Answers with the error, or turns the link into a cookie.
  const rejecting = createServer(async (request, response) => {
    response.setHeader("connection", "close");
    // The key came after the first packet.
    if (await gate.admitRequest(request, response)) response.writeHead(431).end();
  });
  admitOwnUser(proxy, (socket, admit) => {
    socket.once("data", async (head: Buffer) => {
      socket.pause().unshift(head);
      const fields = [...head.toString("latin1").matchAll(/^([\w-]+): *(.*)/gm)];
      if (await gate.admits(socket, Object.fromEntries(fields.map(([, name = "", value]) => [name.toLowerCase(), value])))) admit();
      else rejecting.emit("connection", socket);
      // A proxy of TCP reads only once it has reached its target.
      if (socket.listenerCount("data") > 0) socket.resume();
    });
  });
}
