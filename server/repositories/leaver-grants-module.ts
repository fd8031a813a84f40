import type { Holding } from "../../generated/gateway/types.ts";
import { addJob } from "../core/jobs/add-job.ts";
import type { JobDefinition } from "../core/jobs/job.ts";
import type { Module, ModuleContext } from "../core/modules/module.ts";
import { finishAll } from "../core/util/queues.ts";
import { nullIfDeleted } from "../sessions/api/background/background-sessions.ts";
import { formerMembers, tenantsWithFormerMembers } from "../sessions/former-members.ts";
import type { SessionParts } from "../sessions/session-parts.ts";
import type { HostGrantStore } from "./network-grants/host-grant-store.ts";
import { readAutoMerges } from "./pull-requests/auto-merges.ts";
import type { PullRequests } from "./pull-requests/pull-requests.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly repositories: { readonly hostGrants: HostGrantStore; readonly pullRequests: Pick<PullRequests, "withdrawAutoMerge"> };
}

/** The removal that has added a job. A job that a start has added has none. */
interface Removal {
  readonly userId?: string;
  /** Unix milliseconds. What the person grants later, as a member again, stays. */
  readonly time?: number;
}

/** Delay of the job, in ms, so that it also finds what was being granted during the removal. */
const LATE_GRANTS_MS = 1000;

/**
 * Turns off the automatic merges of removed members, and revokes the hosts that they have permitted. Neither is in the registry, so a job
 * does it. Each start repeats the job for all former members, because earlier versions and unreachable hosts leave such grants behind.
 */
export function leaverGrantsModule({ storage, config, now }: ModuleContext, { parts: { owners }, repositories }: Needs) {
  const { hostGrants, pullRequests } = repositories;
  const stopMerge = owners.define<{ number: number }, void>("session.withdraw-auto-merge", (session, { tenantId, number }) =>
    pullRequests.withdrawAutoMerge(tenantId, session, number),
  );
  const revokeHost = owners.define<{ grantId: string }, void>("session.withdraw-host", (_session, { tenantId, sessionId, grantId }) =>
    hostGrants.withdraw({ tenantId, sessionId }, grantId),
  );
  const job: JobDefinition<Removal> = {
    type: "member.end_grants",
    timeLimit: 600_000,
    waitsFor: "endpoints",
    removeWhenDone: true,
    async run({ userId, time = 0 }, { tenantId, signal }) {
      const former = await formerMembers(storage, tenantId);
      const hasEnded = (by: string, at: number) => former.includes(by) || (by === userId && at <= time);
      const merges = (await readAutoMerges(storage, tenantId)).filter(
        (merge) => (merge.isShown || merge.userId === userId) && hasEnded(merge.userId, merge.time),
      );
      const endMerges = merges.map(({ sessionId, number }) => stopMerge({ tenantId, sessionId, number }, signal).catch(nullIfDeleted));
      const endHosts = async () => {
        // Without grantable hosts no grant applies, and a start need not search for them.
        if (userId === undefined && !config.sandbox.grantableHosts?.length) return;
        const ended = (await hostGrants.all(tenantId)).filter(({ grant }) => hasEnded(grant.createdBy, Date.parse(grant.createdAt)));
        const revoke = ({ sessionId, grant: { id: grantId } }: (typeof ended)[number]) =>
          sessionId === undefined
            ? hostGrants.withdraw({ tenantId }, grantId)
            : revokeHost({ tenantId, sessionId, grantId }, signal).catch(nullIfDeleted);
        await finishAll(ended.map(revoke));
      };
      // One host that fails must not keep the other grants.
      await finishAll([...endMerges, endHosts()]);
    },
  };
  return {
    jobs: [job],
    async holdingsOf(tenantId, userId) {
      const [merges, grants] = await Promise.all([readAutoMerges(storage, tenantId), hostGrants.all(tenantId)]);
      return [
        ...merges
          .filter((merge) => merge.isShown && merge.userId === userId)
          .map(
            ({ sessionId, number }): Holding => ({ kind: "autoMerge", id: sessionId, name: `#${number}`, sessionId, outcome: "stopped" }),
          ),
        ...grants
          .filter(({ grant }) => grant.createdBy === userId)
          .map(({ grant, ...session }): Holding => ({ kind: "hostGrant", id: grant.id, name: grant.host, ...session, outcome: "deleted" })),
      ];
    },
    onMemberRemoval: async (_tenantId, userId) =>
      addJob({ type: job.type, input: { userId, time: now() }, priority: "high", runAt: now() + LATE_GRANTS_MS }),
    tenantsToStart: () => tenantsWithFormerMembers(storage),
    async startTenant(tenantId) {
      if ((await formerMembers(storage, tenantId)).length === 0) return;
      await storage.transact({ kind: "registry", tenantId }, addJob({ type: job.type, input: {}, dedupeKey: "start" }));
    },
  } satisfies Module;
}
