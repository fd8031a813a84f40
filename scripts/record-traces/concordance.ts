import { ConcordanceClient } from "../../clients/concordance/src/client.ts";
import { KEYS } from "../../conformance/target/concordance-cluster.ts";
import { run } from "./clients.ts";
import { type Conversation, packageName, withReceivedFields } from "./conversation.ts";

/** Fields that do not depend on other clients, or on the size of the cluster. */
const STABLE = ["namespace", "key", "value", "version", "op", "deleted", "items", "code"];

/** Conversations with Concordance. Its clients use the stream, so curl calls the REST API. */
export const CONCORDANCE_CONVERSATIONS: readonly Conversation[] = [
  {
    id: "concordance/recorded/entries",
    trace: "A client writes, watches, reads and deletes entries.",
    covers: ["CC-SHAPE-1"],
    ...withClient(async (client, namespace) => {
      // The last watch of a connection closes it instead of unsubscribing.
      await client.watch(`${namespace}-other`).opened;
      const watch = client.watch(namespace);
      await watch.opened;
      await client.set(namespace, "theme", "dark", { cas: 0 });
      await watch.next();
      watch.close();
      await client.get(namespace, "theme");
      await client.batch([{ op: "set", namespace, key: "theme", value: "light", cas: 1 }]);
      await client.mget([{ namespace, key: "theme" }]);
      await client.list(namespace);
      await client.delete(namespace, "theme");
      await client.get(namespace, "theme");
    }),
  },
  {
    id: "concordance/recorded/cluster",
    trace: "A client makes a node a learner, removes it, and transfers the leadership.",
    covers: ["CC-SHAPE-1"],
    nodes: 3,
    ...withClient(
      async (client, namespace) => {
        // After a write, the last change of the membership is committed.
        await client.set(namespace, "theme", "dark");
        const { members } = await client.status();
        await client.join({ nodeId: "n3", address: members[2]?.address ?? "", learner: true });
        await client.remove("n3");
        await client.transfer("n2");
      },
      ["address"],
    ),
  },
  {
    id: "concordance/recorded/namespaces",
    trace: "A client lists nested namespaces.",
    covers: ["CC-NAMESPACES-1"],
    ...withClient(async (client, namespace) => {
      await client.set(`${namespace}/users`, "ada", 1);
      await Array.fromAsync(client.namespaces(namespace));
    }),
  },
  {
    id: "concordance/recorded/curl",
    trace: "An operator uses each resource of the REST API.",
    covers: ["CC-NAMESPACES-1"],
    nodes: 2,
    awaited: [{ endpoint: "Namespaces.list", pattern: { items: ["app"] } }],
    async run(url) {
      const options = ["-fsS", "--oauth2-bearer", KEYS.full, "-X"];
      const curl = (method: string, path: string, body?: object) =>
        run("curl", [...options, method, `${url}/api/v1/${path}`, ...(body ? ["--json", JSON.stringify(body)] : [])]);
      await curl("PUT", "kv/app/theme", { value: "dark" });
      await curl("POST", "batch", { operations: [{ op: "set", namespace: "app", key: "font", value: "serif" }] });
      const reads = ["kv/app/theme", "kv/app", "namespaces", "changes?namespace=app&since=0", "snapshot", "cluster/status", "health"];
      for (const path of reads) await curl("GET", path);
      await curl("DELETE", "kv/app/theme");
      await curl("POST", "cluster/transfer", { nodeId: "n2" });
      return (await run("curl", ["--version"])).split(" ", 2).join(" ");
    },
  },
];

/** @param fields those of the results that the trace keeps */
function withClient(
  use: (client: ConcordanceClient, namespace: string) => Promise<void>,
  fields = STABLE,
): Pick<Conversation, "run" | "adapt"> {
  return {
    async run(url, { names }) {
      const client = new ConcordanceClient({ addresses: [new URL(url).host], apiKey: KEYS.full });
      await use(client, names.tenant).finally(() => client.close());
      return packageName("clients/concordance");
    },
    adapt: (observed) => withReceivedFields(observed, fields),
  };
}
