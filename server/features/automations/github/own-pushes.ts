import type { Storage } from "../../../core/storage/storage.ts";
import { reportedPush } from "./reported-push.ts";

/** Time after a push in which a webhook that names its ref, but no commit, counts as its effect, in ms. */
const PUSH_ECHO_MS = 10 * 60_000;

type Pusher = Readonly<Record<"automationId" | "ancestors", string>>;

// @reads session_pushes: they are the work of the runs that had these sessions at the time. The table has only the beginning of a long ref.
const PUSHER = `
  WITH pushes AS (
    SELECT session_id, pushed_at FROM session_pushes WHERE commit_id = ? AND ref = coalesce(substr(?, 1, 600), ref)
    UNION ALL SELECT session_id, pushed_at FROM session_pushes WHERE pushed_at > ? AND ref = substr(?, 1, 600))
  SELECT automation_id AS "automationId", ancestors FROM automation_runs WHERE number = (SELECT max(number) FROM (
    SELECT number FROM pushes CROSS JOIN automation_runs
    WHERE automation_runs.session_id = pushes.session_id AND pushed_at BETWEEN started_at AND coalesce(ended_at, pushed_at)
    UNION ALL SELECT number FROM pushes CROSS JOIN automation_steps JOIN automation_runs ON automation_runs.id = run_id
    WHERE automation_steps.session_id = pushes.session_id
      AND pushed_at BETWEEN automation_runs.started_at AND coalesce(automation_runs.ended_at, pushed_at)) AS runs)`;

/**
 * Returns the run whose agent has made the push that a webhook is about; null for all other requests. What a person lets the agent push after
 * the run, or merges into another branch, is not the run's work.
 *
 * @param now Unix milliseconds
 */
export async function findPushingRun(
  storage: Pick<Storage, "query">,
  tenantId: string,
  body: unknown,
  now: number,
): Promise<Pusher | null> {
  const push = reportedPush(body);
  if (push === null) return null;
  const { ref, commit } = push;
  const params = [commit, ref, now - PUSH_ECHO_MS, commit === null ? ref : null];
  const [run] = await storage.query<Pusher>({ kind: "registry", tenantId }, PUSHER, params);
  return run ?? null;
}
