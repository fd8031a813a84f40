import { once } from "node:events";
import { finished } from "node:stream/promises";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { TestPreview } from "../../sessions/previews/testing/test-preview.ts";
import { shellAgents } from "../../test/fixtures/git-repository.ts";
import { KEY_HEADER } from "../peers/peer-server.ts";
import { ADA, BOB, call, cuttable } from "../relay/testing/test-gateways.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const MIRROR = `${process.execPath} ${fileURLToPath(new URL("../../sessions/previews/testing/mirror-server.mjs", import.meta.url))}`;

test("a preview works at every front with the access rules of one gateway, and again after its worker is drained", async () => {
  const cluster = await startTestCluster();
  const env = { PREVIEW_DOMAIN: "previews.example", SANDBOX: "off" };
  const catalogue = shellAgents();
  const start = (role: string) =>
    cluster.start({ withTokens: true, catalogue, config: { drainDelay: 0 }, env: { ...env, GATEWAY_ROLE: role } });
  const worker = await start("all");
  const network = await cuttable(cluster, worker);
  const sessionId = await (await worker.connect(ADA)).createSession("shell");
  const [front, second] = [await start("front"), await start("front")];
  const path = `sessions/${sessionId}`;
  const serve = async () => {
    const client = await front.connect(ADA);
    await client.join(sessionId);
    expect((await call(front, ADA, "POST", `${path}/processes`, { command: MIRROR })).status).toBe(201);
    return { port: (await client.next("ports.updated")).ports[0] };
  };
  const target = await serve();
  const preview = (await TestPreview.create(front, sessionId, target, ADA)).at(second);
  const key = cluster.env["PEER_KEY"] ?? "";
  expect((await preview.get("/", { [KEY_HEADER]: key })).status).toBe(401);
  await expect(preview.connect("/")).rejects.toThrow("401");
  expect([(await preview.follow()).status, (await preview.at(front).follow()).status]).toEqual([303, 401]);
  const [url, body] = ["/../../peer/calls/x?a=%2F", "x".repeat(1 << 20)];
  const direct = await preview.at(worker).get(url, {}, body);
  const relayed = await preview.at(front).get(url, { [KEY_HEADER]: "forged" }, body);
  expect(JSON.parse(relayed.body)).toEqual({ url, body, headers: JSON.parse(direct.body).headers });
  expect(relayed.headers).toEqual({ ...direct.headers, date: expect.any(String) });
  const socket = await preview.connect("/");
  await expect.poll(() => socket.messages.join()).toContain(`localhost:${target.port}`);
  expect(socket.messages.join()).not.toMatch(new RegExp(`${key}|__Host-preview`));
  expect((await preview.get("/", { origin: "https://other.example" })).status).toBe(403);
  expect((await call(front, "other~eve", "POST", `${path}/previews`, target)).status).toBe(404);

  const losses = [
    [BOB, "DELETE", "members/bob", undefined],
    ["acme~cy", "PATCH", path, { visibility: "private" }],
  ] as const;
  for (const [token, method, resource, change] of losses) {
    const lost = await TestPreview.open(front, sessionId, target, token);
    const [{ closed }, stream] = [await lost.connect("/"), await lost.begin("/stream")];
    expect(String(await once(stream, "data"))).toBe("first");
    const broken = expect(finished(stream)).rejects.toThrow();
    expect((await call(second, ADA, method, resource, change)).status).toBeLessThan(300);
    expect((await lost.get("/")).status).toBe(401);
    await Promise.all([closed, broken]);
  }

  network.cut();
  await socket.closed;
  expect(await preview.get("/")).toMatchObject({ status: 503, headers: { refresh: "2" } });
  network.restore();
  const last = await preview.connect("/");
  await start("worker");
  worker.app.drain.begin();
  await Promise.all([worker.app.drain.done, last.closed]);
  expect((await preview.get("/")).status).toBe(410);
  await worker.close();
  await expect.poll(async () => (await preview.get("/")).body).toContain("Its worker was lost or replaced");
  expect((await call(front, ADA, "GET", `${path}/processes`)).body).toMatchObject({ items: [] });
  expect((await (await TestPreview.open(second, sessionId, await serve(), ADA)).get("/")).status).toBe(200);
});
