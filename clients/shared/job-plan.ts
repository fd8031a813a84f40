import type { Landing, NewLanding, NewSession, RestClient } from "#sdk";
import type { TaskPlan } from "../../generated/gateway/types.ts";
import { counted } from "./counted.ts";
import type { PlanTerms } from "./job-terms.ts";
import { isOpenLanding, latestLandings } from "./landing.ts";

export type { TaskPlan };

/** Number of characters after the name of a plan that make the name of its job unique. */
const JOB_DIGEST_LENGTH = 6;

/** The start of a plan has failed. Starting the same plan again creates only the tasks that are missing. */
export class PlanStartError extends Error {
  readonly job: string;
  /** The tasks that exist. */
  readonly started: readonly Landing[];
  /** Repository of the task that has failed. */
  readonly repositoryId: string | undefined;

  readonly #task: string;

  constructor(task: string, cause: unknown, job: string, started: readonly Landing[], repositoryId: string | undefined) {
    super("", { cause });
    this.#task = task;
    this.job = job;
    this.started = started;
    this.repositoryId = repositoryId;
    this.message = this.describe((cause as Error).message);
  }

  /** Says which task has failed, and what exists. @param reason wording of the cause */
  describe(reason: string): string {
    const { length } = this.started;
    const state = length === 0 ? "No task has started." : `${counted(length, "task has", "tasks have")} started, and will continue.`;
    return `The task "${this.#task}" cannot start. ${reason}\n${state}`;
  }
}

/** Returns the latest landing of each task of a job, oldest first. */
export async function jobLandings(rest: RestClient, job: string): Promise<Landing[]> {
  return latestLandings(await Array.fromAsync(rest.landings.list({ job, limit: 100 }))).reverse();
}

/** Returns the number of the tasks of some whole jobs and other landings. It includes those that a start has not created yet. */
export async function countTasks(rest: RestClient, landings: readonly Landing[]): Promise<number> {
  let total = 0;
  for (const [job, tasks] of Map.groupBy(landings, ({ job }) => job)) {
    const { sessionId } = tasks[0] as Landing;
    const metadata: Record<string, unknown> = job === undefined ? {} : (await rest.sessions.read({ sessionId })).body.metadata;
    // Other clients can name a job too, and have their own metadata.
    const planned = metadata["job"] === job ? metadata["taskCount"] : undefined;
    total += typeof planned === "number" ? Math.max(planned, tasks.length) : tasks.length;
  }
  return total;
}

/** Starts the landing of a session that was created for it. If that fails, deletes the session, unless it has a landing all the same. */
export async function landOrDelete<Answer>(rest: RestClient, sessionId: string, land: () => PromiseLike<Answer>): Promise<Answer> {
  try {
    return await land();
  } catch (error) {
    const session = (await rest.sessions.read({ sessionId }).catch(() => null))?.body;
    if (session !== undefined && session.landing === undefined) await rest.sessions.delete({ sessionId }).catch(() => null);
    throw error;
  }
}

/** Creates a session and a landing for each task of a checked plan, or for those that an interrupted start has left out. @throws PlanStartError */
export async function startPlan(rest: RestClient, plan: TaskPlan, terms: PlanTerms): Promise<{ job: string; landings: Landing[] }> {
  const { job, existing } = await findJob(rest, plan, terms.sessionId);
  const started = new Map<unknown, Landing>();
  for (const each of existing) started.set((await rest.sessions.read({ sessionId: each.sessionId })).body.metadata["task"], each);
  for (const [index, { name, prompt, after, changesTests = [] }] of plan.tasks.entries()) {
    if (started.has(name)) continue;
    const session = { ...terms.sessions[index], name, metadata: { job, task: name, taskCount: plan.tasks.length } };
    const earlier = [...new Set(after)].flatMap((each) => started.get(each)?.sessionId ?? []);
    try {
      started.set(name, await startTask(rest, session, { ...terms.landing, job, task: prompt, after: earlier, changesTests }));
    } catch (error) {
      throw new PlanStartError(name, error, job, [...started.values()], session.source?.repositoryId);
    }
  }
  return { job, landings: [...started.values()] };
}

/** Stops the open landings of a job, successors first, so that none of them starts or is held meanwhile. */
export async function stopJob(rest: RestClient, job: string): Promise<void> {
  const failures: unknown[] = [];
  for (const { sessionId, id: landingId } of (await jobLandings(rest, job)).filter(isOpenLanding).reverse()) {
    await rest.landings.stop({ sessionId, landingId }).catch((error) => failures.push(error));
  }
  if (failures.length > 0) throw failures[0];
}

/** Returns the jobs that were started from a plan with this name. Pure. */
export function jobsOfPlan(jobs: readonly string[], planName: string): string[] {
  return jobs.filter((job) => job.slice(0, -JOB_DIGEST_LENGTH) === `${planName} `);
}

/** Derives the name of a job from its plan, so that a repeated start finds it. A job that has ended or was stopped keeps its name. */
async function findJob(rest: RestClient, plan: TaskPlan, sessionId: string): Promise<{ job: string; existing: Landing[] }> {
  for (let attempt = 0; ; attempt++) {
    const job = `${plan.name} ${digest([sessionId, plan, attempt]).slice(-JOB_DIGEST_LENGTH)}`;
    const existing = await jobLandings(rest, job);
    const isIncomplete = existing.length < plan.tasks.length && existing.every(({ state }) => state !== "stopped");
    if (isIncomplete || existing.some(isOpenLanding)) return { job, existing };
  }
}

async function startTask(rest: RestClient, session: NewSession, body: NewLanding): Promise<Landing> {
  for (let attempt = 0; ; attempt++) {
    const created = await rest.sessions.create({ body: session, idempotencyKey: `task-${digest([session, attempt])}` });
    const sessionId = created.body.id;
    // A key outlasts its session, which is deleted after a rejected landing.
    const found = await rest.sessions
      .read({ sessionId })
      .catch((error) => (error.code === "SESSION_NOT_FOUND" ? null : Promise.reject(error)));
    if (found !== null) return (await landOrDelete(rest, sessionId, () => rest.landings.create({ sessionId, body }))).body;
  }
}

/** Returns the 64-bit FNV-1a hash of a value. Browsers offer `crypto.subtle` only over HTTPS. */
function digest(value: unknown): string {
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(JSON.stringify(value))) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, "0");
}
