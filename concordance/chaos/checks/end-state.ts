import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Change, EntryPage } from "../../../generated/concordance/types.ts";
import { freePort } from "../../../scripts/test/free-port.ts";
import { runCommand } from "../../testing/command.ts";
import { NodeProcess } from "../../testing/node-process.ts";
import { kv, rest } from "../../testing/rest.ts";
import type { ChaosCluster } from "../cluster/chaos-cluster.ts";
import { entriesAfter } from "./check-log.ts";

const ATTEMPTS = 20;
const PAUSE_MS = 250;

/** Checks that the backups of all nodes at the same log index are identical. @returns the problems */
export async function compareBackups(cluster: ChaosCluster): Promise<string[]> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    const before = await indexes(cluster);
    const backups = await Promise.all(cluster.nodes.map(({ address }) => download(address, "/api/v1/snapshot")));
    const after = await indexes(cluster);
    // An entry may have expired in the meantime. Only backups at a constant index are comparable.
    if (before.size === 1 && after.size === 1 && before.values().next().value === after.values().next().value) {
      const [first = Buffer.alloc(0)] = backups;
      const isEmpty = first.length === 0 ? ["The backup is empty."] : [];
      const different = cluster.nodes.filter((_, at) => backups[at]?.equals(first) !== true);
      return [...isEmpty, ...different.map(({ name }) => `The backup of ${name} differs from that of ${cluster.nodes[0]?.name}.`)];
    }
    await delay(PAUSE_MS);
  }
  return ["The nodes never had the same log index."];
}

/** Nodes whose entries are compared. */
export interface Compared {
  readonly nodes: readonly { readonly name: string; readonly address: string }[];
}

/** Checks that each node has exactly the entries that result from the change log. @returns the problems */
export async function compareEntries(cluster: Compared, log: readonly Change[]): Promise<string[]> {
  const expected = entriesAfter(log);
  const namespaces = [...new Set(log.map(({ namespace }) => namespace))];
  const problems: string[] = [];
  for (const { name, address } of cluster.nodes) {
    let count = 0;
    for (const namespace of namespaces) {
      for await (const { key, version, value } of readEntries(address, namespace)) {
        count += 1;
        const change = expected.get(`${namespace} ${key}`);
        if (change?.version === version && JSON.stringify(change.value) === JSON.stringify(value)) continue;
        problems.push(`${name} has version ${version} of ${namespace} ${key}; expected version ${change?.version ?? "none"}.`);
      }
    }
    if (count !== expected.size) problems.push(`${name} has ${count} entries; expected ${expected.size}.`);
  }
  return problems;
}

async function* readEntries(address: string, namespace: string): AsyncGenerator<EntryPage["items"][number]> {
  let cursor = "";
  do {
    const { body } = await rest(address, "GET", `${kv(namespace)}?limit=1000${cursor}`);
    const { items, nextCursor } = body as EntryPage;
    yield* items;
    cursor = nextCursor === null ? "" : `&cursor=${nextCursor}`;
  } while (cursor !== "");
}

async function indexes(cluster: ChaosCluster): Promise<Set<number | undefined>> {
  return new Set((await cluster.statuses()).map(({ status }) => status?.appliedIndex));
}

/** @throws Error if the status is not 200 */
async function download(address: string, path: string): Promise<Buffer> {
  const { status, bytes } = await rest(address, "GET", path);
  if (status !== 200) throw new Error(`${address} responds with ${status} to ${path}.`);
  return bytes;
}

/**
 * Restores a backup, and checks that the new store has the same entries and accepts no revision of the former one.
 *
 * @param folder where the files are created
 * @returns the problems
 */
export async function checkRestored(address: string, folder: string, log: readonly Change[]): Promise<string[]> {
  const file = join(folder, "backup.db");
  const dataDir = join(folder, "restored");
  await writeFile(file, await download(address, "/api/v1/snapshot"));
  const listen = `127.0.0.1:${await freePort()}`;
  const { code, stderr } = await runCommand(["restore", file, "--data-dir", dataDir, "--node-id", "restored", "--listen", listen]);
  if (code !== 0) return [`The backup could not be restored: ${stderr}`];
  const node = await NodeProcess.start({ dataDir, args: ["--listen", listen, "--log-level", "warn"] });
  try {
    const problems = await compareEntries({ nodes: [{ name: "The restored node", address: node.address }] }, log);
    const revision = log.at(-1)?.revision ?? 0;
    const { status } = await rest(node.address, "GET", `/api/v1/changes?namespace=chaos&since=${revision}`);
    return status === 410 ? problems : [...problems, `The restored node accepts revision ${revision} of the former store.`];
  } finally {
    await node.kill();
  }
}
