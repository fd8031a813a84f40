import { cp, rm } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { freePort } from "../../scripts/test/free-port.ts";
import { Cluster, statusOf, until } from "../testing/cluster.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

async function started(nodes: number): Promise<{ cluster: Cluster; folder: string }> {
  const folder = await temporaryFolder();
  const cluster = await Cluster.start({ folder, nodes });
  onTestFinished(() => cluster.end());
  await rest(cluster.addresses[0] ?? "", "PUT", kv("t", "k"), { body: { value: "kept" } });
  return { cluster, folder };
}

/** Starts the nodes of a stopped cluster at other addresses. */
async function restartAt(
  dataDirs: readonly string[],
  ports: readonly number[],
  join: (at: number) => number | null,
): Promise<NodeProcess[]> {
  return await Promise.all(
    dataDirs.map(async (dataDir, at) => {
      const seed = join(at);
      const seedArgs = seed === null ? [] : ["--join", `127.0.0.1:${ports[seed]}`];
      const node = await NodeProcess.start({ dataDir, args: ["--log-level", "warn", "--listen", `127.0.0.1:${ports[at]}`, ...seedArgs] });
      onTestFinished(() => node.kill());
      return node;
    }),
  );
}

async function expectNewAddresses(nodes: readonly NodeProcess[]): Promise<void> {
  const [first] = nodes as [NodeProcess];
  await until("a write succeeds", async () => (await rest(first.address, "PUT", kv("t", "after"), { body: { value: 1 } })).status === 200);
  await until("the cluster knows all new addresses", async () => {
    const known = (await statusOf(first))?.members.map(({ address }) => address) ?? [];
    return nodes.every(({ address }) => known.includes(address));
  });
  expect((await rest(first.address, "GET", kv("t", "k"))).body).toMatchObject({ value: "kept" });
}

test("nodes that have all moved find each other if each knows one other, and one of five may be missing", async () => {
  const { cluster } = await started(5);
  const dataDirs = cluster.nodes.map(({ dataDir }) => dataDir);
  await cluster.end();
  const ports = await Promise.all(dataDirs.map(() => freePort()));
  // A chain: no node knows all others.
  await expectNewAddresses(await restartAt(dataDirs.slice(0, 4), ports, (at) => (at === 0 ? null : at - 1)));
});

test("nodes that have taken each other's addresses find each other without --join", async () => {
  const { cluster } = await started(3);
  const dataDirs = cluster.nodes.map(({ dataDir }) => dataDir);
  const ports = cluster.addresses.map((address) => Number(address.split(":")[1]));
  await cluster.end();
  await expectNewAddresses(await restartAt(dataDirs, [...ports.slice(1), ports[0] ?? 0], () => null));
});

test("a node whose data folder was replaced by an older copy does not take part", async () => {
  const { cluster, folder } = await started(3);
  const [first, , third] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  await third.end("SIGTERM");
  await cp(third.dataDir, `${folder}/copy`, { recursive: true });
  await third.start();
  for (let at = 0; at < 20; at += 1) await rest(first.address, "PUT", kv("t", String(at)), { body: { value: at } });
  await until("the third node has it all", async () => (await rest(third.address, "GET", kv("t", "19"))).status === 200);
  for (const node of cluster.nodes) await node.end("SIGTERM");
  await rm(third.dataDir, { recursive: true });
  await cp(`${folder}/copy`, third.dataDir, { recursive: true });
  // Without the others it cannot know, and starts.
  await third.start();
  await first.start();
  await until("it says so", async () => (await statusOf(third))?.problem?.includes("has lost data") === true);
  expect((await rest(third.address, "GET", "/api/v1/ready")).status).toBe(503);
  expect((await rest(third.address, "GET", kv("t", "k"))).body).toMatchObject({ error: { code: "STORAGE_FAILED" } });
  await third.kill();
  await expect(third.start()).rejects.toThrow("The node n3 has lost data that it had acknowledged");
  await cluster.nodes[1]?.start();
  await until("the others continue", async () => (await rest(first.address, "PUT", kv("t", "k"), { body: { value: 1 } })).status === 200);
});

test("a node that has lost its folder and creates a new cluster stops serving when another node comes, and after a restart", async () => {
  const { cluster } = await started(3);
  const [first, second, third] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  for (const node of cluster.nodes) await node.end("SIGTERM");
  await rm(first.dataDir, { recursive: true });
  // The same command as before, which includes --bootstrap.
  await first.start();
  expect((await rest(first.address, "PUT", kv("t", "k"), { body: { value: "new" } })).status).toBe(200);
  // The others come at any time later, for which a restart stands here.
  await first.kill();
  await first.start();
  await second.start();
  await until("it says so", async () => (await statusOf(first))?.problem?.includes("has lost data") === true);
  expect((await rest(first.address, "GET", kv("t", "k"))).body).toMatchObject({ error: { code: "STORAGE_FAILED" } });
  await first.kill();
  await expect(first.start()).rejects.toThrow('Remove it with "concordance remove n1"');
  await third.start();
  await until("the others continue", async () => (await rest(second.address, "PUT", kv("t", "k"), { body: { value: 1 } })).status === 200);
});
