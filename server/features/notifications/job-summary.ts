/* The notification about a job of tasks that has come to rest. */
import { fromMicros } from "../../billing/credits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { byUser, type StoredEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { LandingStore } from "../../repositories/landings/landing-store.ts";
import type { Phase, StoredLanding } from "../../repositories/landings/stored-landing.ts";
import { isAtRest, shortId } from "../../repositories/landings/tasks/task-order.ts";
import { costOf } from "../../sessions/api/background/turn-outcome.ts";
import { notify } from "./notice.ts";

export interface JobSummaryOptions extends Pick<ModuleContext, "storage"> {
  readonly landings: Pick<LandingStore, "read" | "list" | "ofJob">;
}

/** A hold for other tasks is no result: the landing has only waited before. */
const LAST_RESULT = `SELECT id FROM journal WHERE subject IN (SELECT value FROM json_each(?))
  AND type IN ('landing.held', 'landing.landed', 'landing.ready', 'landing.stopped') AND data NOT LIKE '%"other_tasks"%'
  ORDER BY sequence DESC LIMIT 1`;

/** The newest results of other landings since the last landing of a session began. */
const RESULTS_DURING = `SELECT * FROM journal
  WHERE sequence > (SELECT max(sequence) FROM journal WHERE subject = ? AND type = 'landing.created') AND sequence < ?
  AND type IN ('landing.held', 'landing.landed', 'landing.ready', 'landing.stopped') ORDER BY sequence DESC LIMIT 200`;

/** Maximum number of sessions that a line of the summary names. */
const MAX_NAMED = 10;

const GROUPS: readonly (readonly [Phase, string])[] = [
  ["held", "Held for you"],
  ["ready", "Ready for you to merge"],
  ["await_tasks", "Waiting behind these"],
  ["stopped", "Stopped"],
];

/**
 * Notifies the approvers of a job if the result of a landing has brought it to rest, except the one who has just stopped that landing.
 *
 * @param deletedId a session that was deleted during its landing. Tasks that come after it cannot continue
 */
export async function summarizeJob(
  { storage, landings }: JobSummaryOptions,
  tenantId: string,
  entry: StoredEntry,
  deletedId?: string,
): Promise<Statement[]> {
  const { landingId } = JSON.parse(entry.data) as { landingId: string };
  const job = (await landings.read({ tenantId, landingId }))?.options.job;
  if (job === undefined) return [];
  const all = await landings.ofJob(tenantId, job);
  if (!isAtRest(all, deletedId)) return [];
  // The landings can be ahead of the entry.
  const subjects = JSON.stringify(all.map(({ sessionId }) => `sessions/${sessionId}`));
  const [last] = await storage.query<Pick<StoredEntry, "id">>({ kind: "registry", tenantId }, LAST_RESULT, [subjects]);
  if (last?.id !== entry.id) return [];
  const statements: Statement[] = [];
  for (const userId of new Set(all.map(({ approval }) => approval.requester.userId))) {
    if (entry.type === "landing.stopped" && entry.actor === byUser(userId).actor) continue;
    const visible = (await landings.list({ tenantId, userId }, { job, open: false }, Number.MAX_SAFE_INTEGER, all.length)).reverse();
    const linked = visible.find(({ phase }) => phase === "held") ?? visible.at(-1);
    if (linked === undefined) continue;
    const subject = `sessions/${linked.sessionId}`;
    statements.push(...notify({ userId, kind: "report", title: job, text: jobSummary(visible), subject, key: `job ${entry.id}` }));
  }
  return statements;
}

/**
 * Sends the summary that an open landing has delayed until its session was deleted. Nothing records its job any more, so the results of that
 * time are read again. A summary that was sent already has the same key, and so is not repeated.
 */
export async function summarizeAfterDeletion(options: JobSummaryOptions, tenantId: string, deletion: StoredEntry): Promise<Statement[]> {
  const { subject, sequence } = deletion;
  const statements: Statement[] = [];
  for (const result of await options.storage.query<StoredEntry>({ kind: "registry", tenantId }, RESULTS_DURING, [subject, sequence]))
    statements.push(...(await summarizeJob(options, tenantId, result, subject.slice("sessions/".length))));
  return statements;
}

/**
 * Returns the summary in Markdown. It has IDs instead of names, because an agent may have written those. Pure.
 *
 * @param landings oldest first
 */
export function jobSummary(landings: readonly StoredLanding[]): string {
  // A session can land again after a stop.
  const tasks = [...new Map(landings.map((landing) => [landing.sessionId, landing])).values()];
  const idsIn = (wanted: Phase) => tasks.flatMap(({ phase, sessionId }) => (phase === wanted ? shortId(sessionId) : []));
  const cost = landings.reduce((sum, { usage }) => sum + costOf(usage), 0);
  const result = `Tasks landed: ${idsIn("landed").length} of ${tasks.length}.${cost > 0 ? ` Cost in credits: ${fromMicros(cost)}.` : ""}`;
  const lines = GROUPS.flatMap(([phase, label]) => {
    const ids = idsIn(phase);
    const more = ids.length > MAX_NAMED ? ` and ${ids.length - MAX_NAMED} more` : "";
    return ids.length === 0 ? [] : `${label}: ${ids.slice(0, MAX_NAMED).join(", ")}${more}.`;
  });
  return [result, ...lines].join("\n\n");
}
