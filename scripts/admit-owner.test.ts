import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../server/test/fixtures/temporary-folder.ts";
import { admitOwner } from "./admit-owner.ts";
import { startBalancer } from "./cluster/balancer.ts";
import { asAnotherUser, hideUser } from "./test/another-user.ts";

async function startProxy(kind: string): Promise<{ url: string; folder: string }> {
  const folder = await temporaryFolder();
  const server = createServer((request, response) => request.pipe(response.setHeader("connection", "close")));
  if (kind === "HTTP") admitOwner(server, folder);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  if (kind === "HTTP") return { url, folder };
  const balancer = await startBalancer({ port: 0, targets: [url], probeMs: null, ownerFolder: folder });
  onTestFinished(() => balancer.close());
  return { url: balancer.url, folder };
}

test.each(["HTTP", "TCP"])("a proxy of %s admits its own user, and no other", async (kind) => {
  const { url } = await startProxy(kind);
  expect(await (await fetch(url, { method: "POST", body: "mine" })).text()).toBe("mine");
  expect((await fetch(await asAnotherUser(url))).status).toBe(403);
});

test.each(["HTTP", "TCP"])("a proxy of %s admits an unknown user with the key", async (kind) => {
  const { url, folder } = await startProxy(kind);
  hideUser(url);
  expect((await fetch(url, { headers: { authorization: "Bearer wrong" } })).status).toBe(403);
  const key = (await readFile(join(folder, "owner-key"), "utf8")).trim();
  const cookie = (await fetch(`${url}/?key=${key}`, { redirect: "manual" })).headers.get("set-cookie") ?? "";
  const body = "long".repeat(100_000);
  for (const headers of [{ cookie }, { authorization: `Bearer ${key}` }]) {
    expect(await (await fetch(url, { method: "POST", headers, body })).text()).toBe(body);
  }
});
