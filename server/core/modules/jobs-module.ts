import { removeEndedJobs } from "../jobs/job-retention.ts";
import { JobRunner } from "../jobs/job-runner.ts";
import { JobsOperations } from "../jobs/jobs-operations.ts";
import { JournalReaders } from "../jobs/journal-readers.ts";
import type { Module, ModuleContext } from "./module.ts";

/** Services that run the jobs and journal readers of all modules. */
export interface Jobs {
  readonly runner: JobRunner;
  readonly journalReaders: JournalReaders;
}

interface Needs {
  readonly parts: { readonly broadcaster: { members(tenantId: string): { readonly size: number } } };
}

export function jobsModule({ storage, config, gate, gateways, metrics, logger, now }: ModuleContext, { parts }: Needs) {
  const isActive = (tenantId: string) => gate.isActive(tenantId);
  const hasClients = (tenantId: string) => parts.broadcaster.members(tenantId).size > 0;
  const onAttempt = (type: string, delayMs: number | null) => {
    const begin = performance.now();
    metrics.runningJobs.inc();
    if (delayMs !== null) metrics.jobDelay.observe({ type }, Math.max(0, delayMs) / 1000);
    return (outcome: string) => {
      metrics.runningJobs.dec();
      metrics.jobs.inc({ type, outcome });
      metrics.jobDuration.observe({ type }, (performance.now() - begin) / 1000);
    };
  };
  const runner = new JobRunner({ storage, gateways, logger, now, isActive, onAttempt, isFront: config.role === "front" });
  return {
    runner,
    journalReaders: new JournalReaders({ storage, gateways, logger, isActive, hasClients }),
    operations: { jobs: new JobsOperations({ storage, runner, now }) },
    sweep: (tenantIds) => removeEndedJobs({ storage, logger, now }, tenantIds),
  } satisfies Module & Jobs;
}
