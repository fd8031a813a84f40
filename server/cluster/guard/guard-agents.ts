import { installWorkGuard } from "../../foundation/work-guard.ts";
import type { Logger } from "../../observability/logger.ts";
import type { Cluster } from "../cluster.ts";
import { AgentGuard } from "./agent-guard.ts";
import { killProcessesOf } from "./guarded-processes.ts";

/** Ties all work for sessions in this process to the gateway's membership. Call it before any session is loaded. */
export function guardAgents(cluster: Cluster, log: Logger): void {
  const { id, config, membership } = cluster;
  const guard = new AgentGuard({ id, takeoverMs: config.takeoverMs, log });
  installWorkGuard(guard);
  guard.permit(membership.worksUntil);
  membership.onConfirmed(() => guard.permit(membership.worksUntil));
  // A gateway on the same machine may have been killed together with its guard.
  cluster.onGone(killProcessesOf);
  cluster.onFenced(() => void guard.end());
  cluster.onLeaving(() => guard.end());
}
