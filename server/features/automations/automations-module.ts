import type { Core } from "../../app/core.ts";
import type { Services } from "../../app/modules.ts";
import type { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { toEntry } from "../audit/present-entry.ts";
import { AutomationStore } from "./automation-store.ts";
import { Automations } from "./automations.ts";
import { entryReader } from "./entry-reader.ts";
import { fireJob } from "./fire-job.ts";
import { runJob } from "./run-job.ts";
import { RunStore } from "./run-store.ts";
import { Decisions } from "./steps/decisions.ts";
import { StepStore } from "./steps/step-store.ts";
import { stopJob, withStops } from "./stop-job.ts";
import { SealedWebhooks } from "./webhook-secrets.ts";

/** Creates the automations of all tenants, and defines their jobs. */
export function createAutomations(
  { storage, gateways, now }: Core,
  { directory, broadcaster }: SessionParts,
  { jobs, readers, members, background, agentTurns: agents }: Pick<Services, "jobs" | "readers" | "members" | "background" | "agentTurns">,
  secrets: SealedSecrets,
): Automations {
  const automations = new AutomationStore(storage);
  const runs = new RunStore(storage);
  const memberOf = (tenantId: string, userId: string) => members.current(tenantId, userId);
  jobs.defineJob(fireJob(automations, now));
  const steps = new StepStore(storage);
  const decisions = new Decisions();
  if (gateways.isCluster) decisions.follow(storage);
  jobs.defineJob(runJob({ storage, automations, runs, steps, decisions, agents, memberOf, now }));
  // Also alone, as the data may come from a cluster.
  jobs.defineJob(stopJob(storage, background));
  const reader = entryReader({ storage, automations, runs, broadcaster, memberOf, presentEntry: toEntry, now });
  readers.defineReader(gateways.isCluster ? withStops(reader) : reader);
  return new Automations({ storage, automations, runs, steps, decisions, webhooks: new SealedWebhooks(secrets), directory, now });
}
