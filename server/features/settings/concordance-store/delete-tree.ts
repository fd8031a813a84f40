import { createWriteStream } from "node:fs";
import { rm } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import Database from "better-sqlite3";
import type { ConcordanceClient, Operation } from "#concordance-client";
import { LIMITS } from "../../../../generated/concordance/limits.ts";
import { unavailable } from "../config-errors.ts";
import { restReader, type StoreNodes } from "./store-nodes.ts";

export interface DeleteTreeOptions extends StoreNodes {
  readonly client: ConcordanceClient;
  /** Path for a temporary file. */
  readonly temporary: string;
}

/** Time limit for downloading the backup of the store, in ms. */
const DOWNLOAD_MS = 600_000;
const NAMESPACES =
  "SELECT DISTINCT namespace FROM entries WHERE namespace = :root OR (namespace >= :root || '/' AND namespace < :root || '0')";

/** Deletes the entries of a namespace and of those below it. @param listed result of `StoreConnection.namespaces` */
export async function deleteTree(options: DeleteTreeOptions, root: string, listed: readonly string[] | null): Promise<void> {
  const { client } = options;
  const deletions: Operation[] = [];
  const flush = () => client.batch(deletions.splice(0), { actor: "system" });
  // One at a time, because several full pages would exceed the send buffer of the node.
  for (const namespace of listed ?? (await namespacesInBackup(options, root))) {
    for await (const { key } of client.entries(namespace, { consistency: "linearizable" })) {
      if (deletions.push({ op: "delete", namespace, key }) === LIMITS.batchOperations) await flush();
    }
  }
  if (deletions.length > 0) await flush();
}

/** Finds the namespaces of a Concordance of version 0.2.0 or earlier, which does not list them. */
async function namespacesInBackup(options: DeleteTreeOptions, root: string): Promise<string[]> {
  try {
    await download(options);
    const backup = new Database(options.temporary, { readonly: true });
    try {
      return backup.prepare(NAMESPACES).pluck().all({ root }) as string[];
    } finally {
      backup.close();
    }
  } finally {
    await rm(options.temporary, { force: true });
  }
}

/** Stores the backup of the first node that responds, and whose state includes all committed changes. */
async function download({ temporary, ...nodes }: DeleteTreeOptions): Promise<void> {
  const get = restReader(nodes);
  const signal = AbortSignal.timeout(DOWNLOAD_MS);
  for (const address of nodes.addresses) {
    const ask = (path: string) => get(address, path, signal).catch(() => null);
    // A node answers a linearizable read once it has caught up.
    const status = await ask("cluster/status?consistency=linearizable");
    await status?.body?.cancel();
    const backup = status?.ok ? await ask("snapshot") : null;
    if (backup?.ok && backup.body !== null) return pipeline(backup.body, createWriteStream(temporary, { mode: 0o600 }));
    await backup?.body?.cancel();
  }
  throw unavailable();
}
