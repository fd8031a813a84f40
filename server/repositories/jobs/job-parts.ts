import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { JobContext } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import type { MemberCallParts } from "../../sessions/api/background/member-call.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";

/** Services with which a job acts for a member. */
export interface JobParts extends MemberCallParts, Pick<ModuleContext, "storage" | "gateways" | "now"> {
  readonly sessions: Sessions;
}

/**
 * Runs the work of a job while a condition holds. That is checked after each entry of the tenant's journal.
 *
 * @param work its first signal is aborted with the job or by the condition, its second one only by the condition
 */
export function runWhile<Result>(
  { storage }: JobParts,
  { tenantId, signal }: Pick<JobContext, "tenantId" | "signal">,
  holds: () => Promise<boolean>,
  work: (signal: AbortSignal, ended: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const ended = new AbortController();
  const check = async () => {
    // After a failure, the next entry repeats the check.
    if (!(await holds().catch(() => true))) ended.abort();
  };
  const close = storage.onEntries((changed) => void (changed === tenantId && check()));
  return work(AbortSignal.any([signal, ended.signal]), ended.signal).finally(close);
}

/** Returns the handler of a job that appends an event to a session, on its owner. It skips a session that was deleted. */
export function announcer<Input extends { readonly sessionId: string }>(
  { sessions }: JobParts,
  name: string,
  eventOf: (input: Input, session: SessionRuntime) => DurableEventBody | Promise<DurableEventBody>,
): (input: Input, context: JobContext) => Promise<void> {
  const append = sessions.owners.define<Input, null>(name, async (session, input) => {
    const event = session.deletion === null && (await eventOf(input, session));
    if (!event || session.deletion !== null) return null;
    session.append([event]);
    return session.log.whenPersisted().then(() => null);
  });
  return async (input, { tenantId, signal }) => void (await append({ ...input, tenantId }, signal).catch(nullIfDeleted));
}
