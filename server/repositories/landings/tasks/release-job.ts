import { addJob } from "../../../core/jobs/add-job.ts";
import type { JobDefinition } from "../../../core/jobs/job.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";
import { maySee } from "../../../core/request/session-access.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import { readSessions } from "../../../sessions/session-store.ts";
import { SHORT_JOB } from "../../jobs/job-kinds.ts";
import type { LandingParts } from "../landing-parts.ts";
import { RELEASE_JOB, type ReleaseInput, releaseTasks } from "../landing-store.ts";
import { awaitsTasks, checkTasks, type Predecessor, type Predecessors, shortId } from "./task-order.ts";

/** Time between two checks, in ms. They notice what changes no landing: a session that is deleted, archived, or merged by others. */
const CHECK_MS = 15_000;

/** Returns the job that lets landings continue when the tasks before them have landed. It reads only the registry. */
export function releaseJob(parts: LandingParts): JobDefinition<ReleaseInput> {
  const { store, now } = parts;
  return {
    ...SHORT_JOB,
    type: RELEASE_JOB,
    async run({ isTimer }, { tenantId }) {
      if (isTimer) return releaseTasks();
      const open = await store.beforeQueue(tenantId);
      const waiting = open.filter(awaitsTasks);
      if (waiting.length === 0) return [];
      const predecessors = await readPredecessors(parts, tenantId, [...new Set(waiting.flatMap(({ awaited = [] }) => awaited))]);
      for (const [{ id, step }, event] of checkTasks(open, predecessors)) await store.apply({ tenantId, landingId: id, step }, event);
      return addJob({ type: RELEASE_JOB, input: { isTimer: true }, dedupeKey: "timer", runAt: now() + CHECK_MS });
    },
  };
}

/** Checks `NewLanding.after`. @throws GatewayError INVALID_MESSAGE */
export async function expectPredecessors(
  parts: LandingParts,
  { session, membership }: SessionCall,
  after: readonly string[],
): Promise<void> {
  const { tenantId, userId } = membership;
  const [found, open] = await Promise.all([readPredecessors(parts, tenantId, after), parts.store.beforeQueue(tenantId)]);
  for (const [index, id] of after.entries()) {
    const record = found.get(id)?.record;
    const reject = (problem: string) => invalidField(`/after/${index}`, problem, `The landing cannot wait for ${shortId(id)}.`);
    if (record === undefined || !maySee(userId, record)) throw reject("must be a session that you can read");
    if (record.source === null) throw reject(`must be a session that can land, but ${shortId(id)} has no repository`);
    const chain = new Set([id]);
    for (const each of chain) for (const earlier of open.find(({ sessionId }) => sessionId === each)?.awaited ?? []) chain.add(earlier);
    if (chain.has(session.record.id)) throw reject("must not be this session, or one that waits for it");
  }
}

async function readPredecessors({ storage, store }: LandingParts, tenantId: string, ids: readonly string[]): Promise<Predecessors> {
  const found = new Map<string, Predecessor>();
  // The landing is read last, because a session is archived only after it has landed.
  for (const record of await readSessions(storage, tenantId, ids))
    found.set(record.id, { record, landing: await store.latest(tenantId, record.id) });
  return found;
}
