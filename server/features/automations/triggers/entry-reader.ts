import { serializeAutomationRun } from "../../../../generated/gateway/serializers.ts";
import type { AutomationRun, RecordedRun } from "../../../../generated/gateway/types.ts";
import { textFrame } from "../../../../packages/event-log/text-frame.ts";
import type { ReaderDefinition } from "../../../core/jobs/journal-readers.ts";
import { subscriberLookup } from "../../../core/jobs/routine-entries.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Member } from "../../../core/request/membership.ts";
import type { StoredEntry } from "../../../core/storage/journal-entry.ts";
import { isInterimEnd } from "../../../core/storage/projections/session-entries.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { withoutPrivate } from "../../../core/storage/session-visibility.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import type { Broadcaster } from "../../../sessions/log/broadcaster.ts";
import { toEntry } from "../../audit/present-entry.ts";
import type { StoredAutomation } from "../automation.ts";
import type { AutomationStore } from "../automation-store.ts";
import { causeOfEntry, chainAfter } from "../limits/causing-run.ts";
import { toRun } from "../present-automation.ts";
import { addRun, type RunStore } from "../run-store.ts";

export interface EntryReaderOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly automations: Pick<AutomationStore, "withEvents">;
  readonly runs: Pick<RunStore, "read">;
  readonly broadcaster: Pick<Broadcaster, "announceToEach">;
  readonly members: Pick<MemberDirectory, "current">;
}

/** Returns the reader of the journal that starts automations at events, and notifies clients of their runs. */
export function entryReader(options: EntryReaderOptions): ReaderDefinition {
  const automationsOf = subscriberLookup((tenantId) => options.automations.withEvents(tenantId));
  return {
    name: "automations",
    announcer: { prefix: "automation_run.", announce: (tenantId, entries) => announceRuns(options, tenantId, entries) },
    async read(tenantId, entries) {
      const automations = await automationsOf(tenantId, entries);
      const statements: Statement[] = [];
      // All who read automations see the input of a run.
      const open = automations.length === 0 ? [] : await withoutPrivate(options.storage, tenantId, entries);
      for (const automation of automations) {
        const wanted = open.filter((entry) => isWanted(automation, entry) && !isInterimEnd(entry));
        if (wanted.length === 0) continue;
        const owner = await options.members.current(tenantId, automation.createdBy);
        for (const entry of wanted) if (owner !== null) statements.push(...(await runFor(options, automation, entry, owner)));
      }
      return statements;
    },
  };
}

function isWanted({ definition: { triggers }, createdAt }: StoredAutomation, { type, time }: StoredEntry): boolean {
  return (
    time >= createdAt && triggers.some((trigger) => trigger.type === "event" && trigger.types.some((prefix) => type.startsWith(prefix)))
  );
}

/** Returns the statements that add a run for an entry; none if the owner may not read it, if it is about the automation's own work, or at the end of a chain. */
async function runFor(
  { storage, now }: EntryReaderOptions,
  automation: StoredAutomation,
  entry: StoredEntry,
  owner: Member,
): Promise<Statement[]> {
  const isAuditor = owner.may("audit:read");
  const { type, subject, data, correlation_id: correlationId } = entry;
  if (!isAuditor && !subject.startsWith("sessions/")) return [];
  const cause = await causeOfEntry(storage, owner.tenantId, { type, subject, data: JSON.parse(data), correlationId });
  const ancestors = chainAfter(cause, automation.id);
  if (ancestors === null) return [];
  const event = toEntry(owner.tenantId, entry, isAuditor);
  return addRun(automation, { cause: "event", plannedAt: entry.time, input: { event }, delivery: entry.id, ancestors }, now());
}

/** Sends the status of each run that entries are about to the members who may read automations. */
async function announceRuns({ runs, broadcaster }: EntryReaderOptions, tenantId: string, entries: readonly StoredEntry[]): Promise<void> {
  const ids = new Set(
    entries.flatMap(({ type, data }) => (type.startsWith("automation_run.") ? [(JSON.parse(data) as { runId: string }).runId] : [])),
  );
  for (const id of ids) {
    const run = await runs.read(tenantId, id);
    const event = run === null ? null : eventOf(toRun(run));
    if (event === null) continue;
    const frame = textFrame(serializeAutomationRun(event));
    broadcaster.announceToEach(tenantId, (caller) => (caller.may("automation:read") ? frame : null));
  }
}

/** Returns null for a run that will never start. One that waits for a decision is running, for clients that know no other status. */
function eventOf({
  id: runId,
  automationId,
  status,
  sessionId,
  turnId,
  startedAt,
  endedAt,
}: RecordedRun): Omit<AutomationRun, "type"> | null {
  if (status === "skipped" || status === "missed") return null;
  return {
    runId,
    automationId,
    status: status === "waiting" ? "running" : status,
    ...omitUndefined({ sessionId, turnId, startedAt, endedAt }),
  };
}
