import { expect, test } from "vitest";
import type { ConcordanceClient } from "./client.ts";
import { OutcomeUnknownError } from "./cluster/errors.ts";
import { testClient } from "./testing/client.ts";
import { ScriptedCluster } from "./testing/scripted-cluster.ts";
import { SILENCE } from "./testing/scripted-node.ts";

/** Starts a cluster led by n2. The first node, n1, has an empty store until a linearizable read makes it catch up. */
async function laggingCluster(): Promise<{ cluster: ScriptedCluster; client: ConcordanceClient }> {
  const cluster = await ScriptedCluster.start();
  cluster.elect("n2");
  let isBehind = true;
  for (const node of cluster.nodes) {
    const healthy = cluster.scriptOf(node);
    node.script = (call) => {
      if (node.id === "n1" && call.params.forward === true) isBehind = false;
      const answer = node.id === "n1" && isBehind && !("forward" in call.params) ? { revision: 0 } : healthy(call);
      return "revision" in Object(answer) || Object.keys(answer).length > 0 ? answer : { revision: cluster.store.revision };
    };
  }
  const client = testClient(cluster.addresses);
  await client.status();
  return { cluster, client };
}

test.each<[string, (client: ConcordanceClient) => Promise<unknown>]>([
  ["get", (client) => client.get("a", "k")],
  ["mget", (client) => client.mget([{ namespace: "a", key: "k" }])],
  ["list", (client) => client.list("a")],
  ["call", (client) => client.call("kv/namespaces", {})],
])("%s needs no leader before the first write, and then has the client's writes, also after a failover", async (_, read) => {
  const { cluster, client } = await laggingCluster();
  cluster.elect(null);
  expect(await read(client)).toMatchObject({ revision: 0 });
  cluster.elect("n2");
  await client.set("a", "k", 1);
  expect(await read(client)).toMatchObject({ revision: 1 });
  cluster.node("n2").stop();
  cluster.elect("n3");
  expect(await read(client)).toMatchObject({ revision: 1 });
});

test("a write whose outcome is unknown is read, too", async () => {
  const { cluster, client } = await laggingCluster();
  const leader = cluster.node("n2");
  const healthy = leader.script;
  leader.script = (call) => {
    healthy(call);
    leader.script = healthy;
    call.connection.drop();
    return SILENCE;
  };
  await expect(client.set("a", "k", 1)).rejects.toThrow(OutcomeUnknownError);
  expect(await client.get("a", "k")).toMatchObject({ value: 1 });
});

test("a watch starts after the client's writes, unless it is local", async () => {
  const { client } = await laggingCluster();
  await client.set("a", "k", 1);
  const local = client.watch("a", { consistency: "local" });
  await local.opened;
  const watch = client.watch("a");
  await watch.opened;
  expect([local.revision, watch.revision]).toEqual([0, 1]);
});

test("the status is the leader's once the client has changed the members", async () => {
  const { cluster, client } = await laggingCluster();
  await client.set("a", "k", 1);
  expect(await client.status()).toMatchObject({ nodeId: "n1" });
  await client.remove("n3");
  expect(await client.status()).toMatchObject({ nodeId: cluster.leader });
});
