import { ConcordanceClient, type Operation } from "#concordance-client";
import { LIMITS as STORE } from "../../../../generated/concordance/limits.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { parseExact } from "../../../../packages/json/exact-json.ts";
import type { ConnectStore } from "../store-connection.ts";
import { ChangeReader } from "./change-reader.ts";
import type { StoreNodes } from "./store-nodes.ts";

/** Connects to Concordance with the first call. */
export function concordanceAt(nodes: StoreNodes): ConnectStore {
  return (onState) => {
    let before: readonly string[] = [];
    const history = new ChangeReader(nodes);
    const client = new ConcordanceClient({
      ...nodes,
      parseJson: parseExact,
      timeoutMs: LIMITS.configTimeout,
      onState: ({ connected, leader, problem }) => {
        const hasLost = before.some((address) => !connected.includes(address));
        before = connected;
        onState({ isReachable: connected.length > 0 && leader !== null, hasLost, problem: problem?.message ?? null });
      },
    });
    return {
      client,
      history,
      position: () => client.status({ consistency: "linearizable" }),
      namespaces: (root) => listNamespaces(client, root),
      deleteTree: (root) => deleteTree(client, root),
      close() {
        history.close();
        client.close();
      },
    };
  };
}

function listNamespaces(client: ConcordanceClient, root: string): Promise<string[]> {
  return Array.fromAsync(client.namespaces(root, { consistency: "linearizable" }));
}

async function deleteTree(client: ConcordanceClient, root: string): Promise<void> {
  const deletions: Operation[] = [];
  const flush = () => client.batch(deletions.splice(0), { actor: "system" });
  // One at a time, because several full pages would exceed the send buffer of the node.
  for (const namespace of await listNamespaces(client, root)) {
    for await (const { key } of client.entries(namespace, { consistency: "linearizable" })) {
      if (deletions.push({ op: "delete", namespace, key }) === STORE.batchOperations) await flush();
    }
  }
  if (deletions.length > 0) await flush();
}
