import { Unreachable } from "../../core/util/gateways.ts";
import type { Cluster } from "../cluster.ts";
import { leftCluster } from "../database/database.ts";

/** Call that asks which of some rows of `changes` a gateway has applied without a failure, and its time limit in ms. */
const SUCCEEDED = "changes.succeeded";
const ASK_MS = 5000;

/**
 * Finds out whether a transaction has failed only on this gateway, as on an older SQLite. Its copies then differ from the others, so it
 * leaves. Leaving for every failure would let one faulty statement end all gateways, and each that starts.
 */
export class FailureCheck {
  readonly #cluster: Cluster;
  /** Number of failed rows about which all other gateways have answered. */
  #compared = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    const { copies } = cluster.storage;
    cluster.serve<number[]>(SUCCEEDED, (rows) => rows.filter((row) => row > copies.loadedAt && !copies.failedRows.has(row)));
  }

  /** Asks the other gateways about new failures. One that does not answer is asked again next time. @throws StorageError `away` */
  async run(): Promise<void> {
    const { storage, others, fence } = this.#cluster;
    const failed = [...storage.copies.failedRows];
    const rows = failed.slice(this.#compared);
    if (rows.length === 0) return;
    const answers = await Promise.all(
      others.map((peer) => this.#cluster.callWithin<number[]>(peer, SUCCEEDED, rows, ASK_MS).catch(asNull)),
    );
    const [row] = answers.flatMap((answer) => answer ?? []);
    if (row !== undefined) {
      fence.close("a transaction has failed only on this gateway", new Error(`Another gateway has applied the change ${row}.`));
      throw leftCluster();
    }
    if (!answers.includes(null)) this.#compared = failed.length;
  }
}

function asNull(error: unknown): null {
  if (error instanceof Unreachable) return null;
  throw error;
}
