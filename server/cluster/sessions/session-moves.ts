import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { TenantGate } from "../../core/platform/tenant-gate.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type Claim, OwnedElsewhereError } from "../../core/util/gateways.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { tenantsWithLiveSessions } from "../../sessions/session-store.ts";
import type { Cluster } from "../cluster.ts";
import { claimedSessionId, SESSION, sessionKey } from "./session-ownership.ts";

/** Time at rest after which a session is released, and interval of the check, in ms. */
const REST_MS = 60_000;
const CHECK_MS = 10_000;
/** Interval of the removal of unused objects and local copies, in ms. */
const TIDY_MS = 300_000;

/** Continues the sessions of gateways that are gone, and releases those of this one that rest. */
export function moveSessions(cluster: Cluster, directory: SessionDirectory, gate: TenantGate): void {
  const files = cluster.storage.files.sessions;
  cluster.every(CHECK_MS, "releasing sessions failed", () => {
    for (const [sessionId, tenantId] of cluster.sessions.unreleased) {
      if (directory.loaded(tenantId, sessionId) === undefined && !files.failing().includes(sessionId))
        directory.forget(tenantId, sessionId);
    }
    return directory.releaseIdle(REST_MS);
  });
  const tidy = () => files.tidy(Date.now() - LIMITS.workspaceIdle);
  cluster.every(TIDY_MS, "removing old files of sessions failed", tidy);
  // Sessions may have been deleted while this gateway was down. The next run reports a failure.
  tidy().catch(() => undefined);
  const idleKeys = async () => {
    const tenantIds = (await tenantsWithLiveSessions(cluster.storage)).filter((tenantId) => gate.isActive(tenantId));
    // A registry that cannot be read is reported when its sessions are adopted.
    const live = await Promise.allSettled(tenantIds.map((tenantId) => directory.recovery.live(tenantId)));
    return live.flatMap((read) => (read.status === "fulfilled" ? read.value.idle.map(sessionKey) : []));
  };
  const resume = async (claim: Claim) => {
    const sessionId = claimedSessionId(claim);
    await cluster.sync();
    // A tenant that is resumed continues its sessions.
    if (!gate.isActive(claim.tenantId)) {
      if (await cluster.sessions.endInherited(sessionId)) await cluster.release(claim.key);
      return;
    }
    try {
      await directory.find(claim.tenantId, sessionId);
    } catch (error) {
      if (!(error instanceof GatewayError && error.code === "SESSION_NOT_FOUND")) throw error;
      // Its owner has ended while it created or deleted the session.
      await cluster.logs.removeFiles(claim.tenantId, sessionId);
    }
  };
  // `resume` reports other failures.
  const route = (claim: Claim) =>
    cluster.placement.route({ tenantId: claim.tenantId, sessionId: claimedSessionId(claim) }).catch((error: unknown) => {
      if (error instanceof OwnedElsewhereError) throw error;
    });
  cluster.adoption.add(SESSION, resume, idleKeys, route);
}
