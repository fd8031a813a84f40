import { once } from "node:events";
import { createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { freePort } from "./free-port.ts";

test("ports are returned once, also across blocks and by another copy of the module, and can be listened on", async () => {
  const copy = "./free-port.ts?copy";
  const other = (await import(copy)) as { freePort: typeof freePort };
  const ports = await Promise.all(Array.from({ length: 8 }, (_, index) => (index % 2 === 0 ? freePort() : other.freePort())));
  while (ports.length < 300) ports.push(await freePort(), await other.freePort());
  expect(new Set(ports).size).toBe(300);
  const server = createServer().listen(ports[0], "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
});
