import { once } from "node:events";
import { mkdir, rmdir } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { OwnerGate, ownerKey } from "./owner-gate.ts";

test("a connection of an unknown user needs the key, which a link turns into a cookie", async () => {
  const layout = new Layout(await temporaryFolder());
  const gate = new OwnerGate(layout);
  const server = createServer(async (request, response) => (await gate.admitRequest(request, response)) && response.end())
    .on("upgrade", async (request, socket) => (await gate.admitUpgrade(request, socket)) && socket.end("HTTP/1.1 204 No Content\r\n\r\n"))
    // No socket of the machine has this port.
    .on("connection", (socket) => Object.defineProperty(socket, "remotePort", { value: 0 }))
    .listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const get = (path: string, cookie = "") => fetch(url + path, { redirect: "manual", headers: { cookie } });
  const upgrade = async (cookie: string) => String(await once(new WebSocket(url, { headers: { cookie } }), "error"));

  // A key that cannot be read admits nobody, and is read again for the next request.
  await mkdir(layout.ownerKey);
  const unreadable = await get("/?key=");
  expect([unreadable.status, await unreadable.text()]).toEqual([403, expect.stringContaining("cannot read or create the file owner-key")]);
  await rmdir(layout.ownerKey);

  for (const denied of [get("/"), get("/?key=wrong"), get("/?key="), get("/", "owner-key=wrong")]) expect((await denied).status).toBe(403);
  expect(await upgrade("")).toContain("403");
  const { headers } = await get(`/?repository=1&key=${await ownerKey(layout)}`);
  expect(headers.get("location")).toBe("/?repository=1");
  const cookie = `other=1; ${headers.get("set-cookie")?.split(";")[0]}`;
  expect((await get("/api", cookie)).status).toBe(200);
  expect(await upgrade(cookie)).toContain("204");
});
