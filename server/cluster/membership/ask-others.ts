import { Unreachable } from "../../core/util/gateways.ts";
import type { Cluster } from "../cluster.ts";

const IS_GONE = "is gone";
/** Interval of the questions, and the time limit of each, in ms. */
const ASK_MS = 1000;

/**
 * Lets a gateway that cannot store its heartbeats find out from the others that it is gone. Otherwise its clients would wait on their open
 * connections until it reaches PostgreSQL again, though their sessions have moved.
 */
export function askOthersWhileSilent(cluster: Cluster): void {
  const { id, membership, config, fence } = cluster;
  cluster.serve<string>(IS_GONE, (asker) => cluster.isGone(asker));
  cluster.every(ASK_MS, "asking another gateway failed", async () => {
    if (performance.now() - membership.confirmedAt < config.takeoverMs) return;
    const [other] = cluster.successors();
    if (other === undefined) return;
    try {
      if (await cluster.callWithin<boolean>(other, IS_GONE, id, ASK_MS)) fence.close();
    } catch (error) {
      // PostgreSQL may be unreachable for all.
      if (!(error instanceof Unreachable)) throw error;
    }
  });
}
