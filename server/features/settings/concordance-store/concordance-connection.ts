import { ConcordanceClient, ConcordanceError } from "#concordance-client";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { parseExact } from "../../../../packages/text-files/exact-json.ts";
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
      async deleteTree(root, temporary) {
        const { deleteTree } = await import("./delete-tree.ts");
        await deleteTree({ ...nodes, client, temporary }, root, await listNamespaces(client, root));
      },
      close() {
        history.close();
        client.close();
      },
    };
  };
}

async function listNamespaces(client: ConcordanceClient, root: string): Promise<string[] | null> {
  try {
    return await Array.fromAsync(client.namespaces(root, { consistency: "linearizable" }));
  } catch (error) {
    if (error instanceof ConcordanceError && error.code === "METHOD_NOT_FOUND") return null;
    throw error;
  }
}
