import { addJob } from "../../../core/jobs/add-job.ts";
import type { JobDefinition } from "../../../core/jobs/job.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";
import { maySee } from "../../../core/request/session-access.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import { readSessions } from "../../../sessions/session-store.ts";
import { ComparisonStore } from "../../comparisons/comparison-store.ts";
import { SHORT_JOB } from "../../jobs/job-kinds.ts";
import type { LandingParts } from "../landing-parts.ts";
import { RELEASE_JOB, type ReleaseInput, releaseTasks } from "../landing-store.ts";
import { LOST_ACCESS } from "../stored-landing.ts";
import { awaitsTasks, checkTasks, mayName, type Predecessor, type Predecessors, shortId } from "./task-order.ts";

/** Time between two checks, in ms. They notice what changes no landing: a session that is deleted, archived, or merged by others. */
const CHECK_MS = 15_000;

/** Returns the job that lets landings continue when the tasks before them have landed. It reads only the registry. */
export function releaseJob(parts: LandingParts): JobDefinition<ReleaseInput> {
  const { store, members, now } = parts;
  return {
    ...SHORT_JOB,
    type: RELEASE_JOB,
    async run({ isTimer }, { tenantId }) {
      if (isTimer) return releaseTasks();
      const open = await store.beforeQueue(tenantId);
      const waiting = open.filter(awaitsTasks);
      if (waiting.length === 0) return [];
      const ids = new Set(waiting.flatMap(({ sessionId, awaited = [] }) => [sessionId, ...awaited]));
      for (const [landing, check] of checkTasks(open, await readPredecessors(parts, tenantId, [...ids]))) {
        const { id: landingId, step, phase, approval } = landing;
        // Any other phase checks its approver before it acts, but this one can last for ever.
        const isOrphan = phase === "await_tasks" && (await members.current(tenantId, approval.requester.userId)) === null;
        await store.apply({ tenantId, landingId, step }, isOrphan ? { type: "held", reason: "blocked", message: LOST_ACCESS } : check);
      }
      return addJob({ type: RELEASE_JOB, input: { isTimer: true }, dedupeKey: "timer", runAt: now() + CHECK_MS });
    },
  };
}

/** Checks `NewLanding.after`, and returns the sessions that the landing must not name. @throws GatewayError INVALID_MESSAGE */
export async function admitPredecessors(
  parts: LandingParts,
  { session, membership }: SessionCall,
  after: readonly string[],
): Promise<string[]> {
  const { tenantId, userId } = membership;
  const [found, open] = await Promise.all([readPredecessors(parts, tenantId, after), parts.store.beforeQueue(tenantId)]);
  return after.filter((id, index) => {
    const record = found.get(id)?.record;
    const reject = (rule: string, problem: string) =>
      invalidField(`/after/${index}`, rule, `The landing cannot wait for ${shortId(id)}, ${problem}.`);
    if (record === undefined || !maySee(userId, record))
      throw reject("must be a session that you can read", "which does not exist or is private");
    if (record.source === null) throw reject("must be a session with a repository", "which has no repository");
    const chain = new Set([id]);
    for (const each of chain) for (const earlier of open.find(({ sessionId }) => sessionId === each)?.awaited ?? []) chain.add(earlier);
    if (chain.has(session.record.id)) throw reject("must not form a cycle", "because it would then wait for itself");
    return !mayName(session.record, record);
  });
}

/** Also reads the kept attempts that continue these sessions. */
async function readPredecessors(parts: LandingParts, tenantId: string, ids: readonly string[]): Promise<Predecessors> {
  const { storage, store, now } = parts;
  const [found, comparisons] = [new Map<string, Predecessor>(), new ComparisonStore(storage, now)];
  // The record is read first, because a session is archived only after it has landed, or after its attempt was kept.
  for (const record of await readSessions(storage, tenantId, ids)) {
    const landing = await store.latest(tenantId, record.id);
    const isGivenUp = record.archived && landing?.phase !== "landed";
    found.set(record.id, { record, landing, keptId: isGivenUp ? await comparisons.keptAttemptOf(tenantId, record.id) : undefined });
  }
  const kept = [...found.values()].flatMap(({ keptId }) => (keptId === undefined || found.has(keptId) ? [] : keptId));
  return kept.length === 0 ? found : new Map([...found, ...(await readPredecessors(parts, tenantId, kept))]);
}
