import type { Logger } from "../../core/observability/logger.ts";
import { installWorkGuard } from "../../core/util/work-guard.ts";
import type { Cluster } from "../cluster.ts";
import { ENDED_LINEAGE } from "../membership/membership.ts";
import { AgentGuard } from "./agent-guard.ts";
import { hostMarker, killProcessesOf } from "./guarded-processes.ts";

/** Ties all work for sessions in this process to the gateway's membership. Call it before any session is loaded. */
export function guardAgents(cluster: Cluster, logger: Logger): void {
  const { id, config, membership } = cluster;
  const guard = new AgentGuard({ id, takeoverMs: config.takeoverMs, logger });
  installWorkGuard(guard);
  guard.permit(membership.worksUntil);
  membership.onConfirmed(() => guard.permit(membership.worksUntil));
  // A gateway on the same machine may have been killed together with its guard.
  cluster.onGone(killProcessesOf);
  cluster.onGone((gone) => {
    killHostsOf(cluster, gone).catch((error: unknown) => {
      if (!cluster.hasLeft) logger.warn({ gateway: gone, error }, "looking for the agent hosts of a gateway failed");
    });
  });
  cluster.onFenced(() => void guard.end());
  cluster.onLeaving(() => guard.end());
}

/** Kills the agent hosts that a gateway has left on this machine, unless another one has inherited them. */
async function killHostsOf({ database }: Cluster, gone: string): Promise<void> {
  for (const { lineage } of await database.query<{ lineage: string }>(ENDED_LINEAGE, [gone])) killProcessesOf(hostMarker(lineage));
}
