import { createWriteStream } from "node:fs";
import { rm } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import Database from "better-sqlite3";
import type { ConcordanceClient, EntryAddress } from "#concordance-client";
import { LIMITS } from "../../../../generated/concordance/limits.ts";
import { directFetch } from "../../../../packages/network/fetch.ts";
import { unavailable } from "../config-errors.ts";

export interface DeleteTreeOptions {
  readonly client: ConcordanceClient;
  /** Nodes of the cluster as `host:port`. */
  readonly addresses: readonly string[];
  readonly apiKey: string;
  /** Path for a temporary file. */
  readonly temporary: string;
}

/** Time limit for downloading the backup of the store, in ms. */
const DOWNLOAD_MS = 600_000;
const ENTRIES = "SELECT namespace, key FROM entries WHERE namespace = :root OR (namespace >= :root || '/' AND namespace < :root || '0')";

/** Deletes the entries of a namespace and of those below it. The store does not list namespaces, so they are read from a backup. */
export async function deleteTree(options: DeleteTreeOptions, root: string): Promise<void> {
  const { client, temporary } = options;
  let entries: EntryAddress[];
  try {
    await download(options);
    const backup = new Database(temporary, { readonly: true });
    try {
      entries = backup.prepare(ENTRIES).all({ root }) as EntryAddress[];
    } finally {
      backup.close();
    }
  } finally {
    await rm(temporary, { force: true });
  }
  for (let from = 0; from < entries.length; from += LIMITS.batchOperations) {
    const deletions = entries.slice(from, from + LIMITS.batchOperations).map((entry) => ({ op: "delete", ...entry }) as const);
    await client.batch(deletions, { actor: "system" });
  }
}

/** Stores the backup of the first node that responds, and whose state includes all committed changes. */
async function download({ addresses, apiKey, temporary }: DeleteTreeOptions): Promise<void> {
  const request = { headers: { authorization: `Bearer ${apiKey}` }, signal: AbortSignal.timeout(DOWNLOAD_MS) };
  for (const address of addresses) {
    const ask = (path: string) => directFetch(`http://${address}/api/v1/${path}`, request).catch(() => null);
    // A node answers a linearizable read once it has caught up.
    const status = await ask("cluster/status?consistency=linearizable");
    await status?.body?.cancel();
    const backup = status?.ok ? await ask("snapshot") : null;
    if (backup?.ok && backup.body !== null) return pipeline(backup.body, createWriteStream(temporary, { mode: 0o600 }));
    await backup?.body?.cancel();
  }
  throw unavailable();
}
