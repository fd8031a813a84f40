import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { TestClient } from "../../test/fixtures/test-client.ts";
import type { Cluster } from "../cluster.ts";
import { DECLARE_GONE } from "../membership/membership.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const reasonOf = (gateway: Cluster) => new Promise((resolve) => gateway.onFenced(resolve));

test("nothing that was acknowledged is lost when the disks of all gateways are wiped under load", async () => {
  const cluster = await startTestCluster();
  const gateways = await Promise.all([cluster.spawn(), cluster.spawn()]);
  const turns: { sessionId: string; text: string }[] = [];
  const work = async ({ url }: { url: string }) => {
    const client = await TestClient.connect(url);
    for (let round = 0; round < 1000; round++) {
      const turn = { sessionId: await client.createSession(), text: `zqturn${round}` };
      await client.join(turn.sessionId);
      await client.runTurn(turn.sessionId, turn.text);
      turns.push(turn);
    }
  };
  // The clients end with their connections.
  void Promise.allSettled([...gateways, ...gateways].map(work));
  await expect.poll(() => turns.length).toBeGreaterThan(12);
  for (const { dataDir } of gateways) rmSync(dataDir, { recursive: true, maxRetries: 10 });
  expect(await Promise.all(gateways.map((gateway) => gateway.ended()))).toEqual([75, 75]);
  for (const { id } of await cluster.query<{ id: string }>("SELECT id FROM gateways")) await cluster.query(DECLARE_GONE, [id, null, id]);

  const { request } = await cluster.start();
  for (const { sessionId, text } of turns) {
    const events = await (await request("GET", `/api/v1/sessions/${sessionId}/events`)).text();
    expect(events).toMatch(new RegExp(`${text}.*turn_complete`));
  }
  const counted = await cluster.query<{ id: string }>("SELECT session_id AS id FROM registry_usage WHERE turns = 1");
  expect(counted.map(({ id }) => id)).toEqual(expect.arrayContaining(turns.map(({ sessionId }) => sessionId)));
});

test("a gateway that has lost the copy of a session does not begin its log again", async () => {
  const cluster = await startTestCluster();
  const gateway = await cluster.start();
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hello");
  const { storage } = gateway.cluster;
  await storage.releaseAll([{ kind: "session", sessionId }]);
  const reason = reasonOf(gateway.cluster);
  rmSync(storage.layout.sessionData(sessionId), { recursive: true });
  await expect(storage.hydrate("dev", sessionId)).rejects.toThrow(`The local copy of the session ${sessionId} is missing.`);
  expect(await reason).toBe("a local copy is missing or damaged");
});

test("a gateway that has lost its journal of events exits with 75", async () => {
  const gateway = await (await startTestCluster()).spawn();
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession();
  rmSync(join(gateway.dataDir, "copies", "journal"), { recursive: true });
  client.send({ type: "run_turn", sessionId, text: "Hello" });
  expect(await gateway.ended()).toBe(75);
  await expect.poll(() => gateway.output.join("\n")).toContain("The local copy of the write-ahead log is missing or damaged.");
});
