import { runJobNow } from "../../../core/jobs/add-job.ts";
import type { ReaderDefinition } from "../../../core/jobs/journal-readers.ts";
import type { StoredEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { AutomationStore } from "../automation-store.ts";
import { addRunJob, RUN_JOB } from "../run-store.ts";
import { holdRun, type LimitStore } from "./brake-store.ts";

export interface ReleaseOptions {
  readonly automations: Pick<AutomationStore, "read">;
  readonly brakes: Pick<LimitStore, "held">;
}

const RELEASING_ENTRIES: ReadonlySet<string> = new Set(["automation.changed", "automation.paused", "automation.resumed"]);

/** Returns a reader that also lets the jobs of held runs decide again whenever their automation changes. */
export function withReleases(reader: ReaderDefinition, options: ReleaseOptions): ReaderDefinition {
  return {
    ...reader,
    read: async (tenantId, entries) => [...(await releases(options, tenantId, entries)), ...(await reader.read(tenantId, entries))],
  };
}

async function releases({ automations, brakes }: ReleaseOptions, tenantId: string, entries: readonly StoredEntry[]): Promise<Statement[]> {
  const statements: Statement[] = [];
  for (const subject of new Set(entries.filter(({ type }) => RELEASING_ENTRIES.has(type)).map((entry) => entry.subject))) {
    const automation = await automations.read(tenantId, subject.slice("automations/".length));
    if (automation === null) continue;
    for (const { id, heldBy } of await brakes.held(tenantId, automation.id)) {
      if (heldBy !== "pause") statements.push(runJobNow({ type: RUN_JOB, dedupeKey: id }));
      else if (automation.state === "active")
        statements.push(...holdRun({ id, automationId: automation.id }, null), ...addRunJob(automation, id));
    }
  }
  return statements;
}
