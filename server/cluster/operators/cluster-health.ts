import { access } from "node:fs/promises";
import { join } from "node:path";
import type { Metrics } from "../../core/observability/metrics.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { CLUSTER_FILE } from "../../core/storage/data-folder/layout.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { Cluster } from "../cluster.ts";
import { countWaiting } from "../placement/choose-worker.ts";

/** Age of the last stored heartbeat from which on PostgreSQL is asked again, in ms. */
const HEARTBEAT_MS = 2000;

/** Checks what a gateway of a cluster depends on, and reports it as metrics. */
export class ClusterHealth {
  readonly #cluster: Cluster;
  /** One look at a time, because each takes a thread for as long as the file system hangs. */
  readonly #looks: CoalescedTask;

  constructor(cluster: Cluster, metrics: Metrics) {
    this.#cluster = cluster;
    this.#looks = new CoalescedTask(() => access(join(cluster.config.filesDir, CLUSTER_FILE)));
    const gauge = (name: string, help: string, read: () => number) => metrics.addGauge(`diminuendo_cluster_${name}`, help, read);
    gauge("gateways", "Gateways that are not known to be gone, including this one.", () => cluster.membership.members.length);
    gauge("claims", "Sessions and other things that this gateway owns.", () => cluster.claims.count);
    gauge(
      "beat_age_seconds",
      "Time since this gateway sent its last heartbeat that PostgreSQL has stored.",
      () => this.#heartbeatAge / 1000,
    );
    gauge(
      "unstored_sessions",
      "Sessions whose files this gateway has failed to store in the bucket.",
      () => cluster.storage.files.sessions.failing().length,
    );
    gauge("change_position", "Number of the last shared change that this gateway has applied.", () => cluster.changes.position);
    metrics.addGauges(
      "diminuendo_cluster_waiting_turns",
      "Turns of the whole cluster that a further worker with these labels would start.",
      "labels",
      () => countWaiting(cluster.placement.members),
    );
    cluster.onGone(metrics.addCounter("diminuendo_cluster_ended_gateways_total", "Other gateways that were lost or shut down."));
  }

  /**
   * Checks that PostgreSQL commits. A heartbeat proves it, whereas a query also succeeds while a synchronous standby is missing.
   *
   * @throws GatewayError
   */
  async checkDatabase(): Promise<void> {
    if (this.#heartbeatAge < HEARTBEAT_MS) return;
    await this.#cluster.membership.refresh();
    if (this.#heartbeatAge >= HEARTBEAT_MS) throw new GatewayError("INTERNAL", "PostgreSQL does not answer, or does not commit.");
  }

  /** @throws GatewayError */
  async checkFiles(): Promise<void> {
    await this.#looks.run().catch((error: NodeJS.ErrnoException) => {
      const folder = this.#cluster.config.filesBucket === null ? "FILES_DIR" : "DATA_DIR";
      throw new GatewayError("INTERNAL", `${folder} cannot be read (${error.code}). Check that it is mounted.`);
    });
  }

  get #heartbeatAge(): number {
    return performance.now() - this.#cluster.membership.confirmedAt;
  }
}
