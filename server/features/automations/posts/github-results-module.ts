import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { runJobNow } from "../../../core/jobs/add-job.ts";
import type { Module, ModuleContext } from "../../../core/modules/module.ts";
import type { People } from "../../../identity/people/people-module.ts";
import type { UnattendedProposals } from "../../../repositories/pull-requests/unattended-proposals.ts";
import type { Integrations } from "../../integrations/integrations-module.ts";
import type { Automations } from "../automations.ts";
import { catchesUp, REDELIVER_JOB, watchDeliveries } from "./missed-deliveries.ts";
import { postJob } from "./post-job.ts";
import { redeliverJob } from "./redeliver-job.ts";

interface Needs {
  readonly people: People;
  readonly integrations: Integrations;
  readonly automations: { readonly automations: Automations };
  readonly repositories: { readonly proposals: UnattendedProposals };
}

/** Posts the results of automations at GitHub, and fetches the webhooks that they have missed. */
export function githubResultsModule({ storage, now }: ModuleContext, { people, integrations, automations, repositories }: Needs) {
  const { members } = people;
  const options = { ...automations.automations.stores, storage, github: integrations.github, members, now };
  const { proposals } = repositories;
  return {
    jobs: [postJob({ ...options, proposals }), redeliverJob(options)],
    tenantsToStart: () => options.automations.tenantsWithGithub(),
    async startTenant(tenantId) {
      const all = (await options.automations.list(tenantId, Number.MAX_SAFE_INTEGER, LIMITS.automations)).filter(catchesUp);
      const statements = all.flatMap((each) => [...watchDeliveries(each, now()), runJobNow({ type: REDELIVER_JOB, dedupeKey: each.id })]);
      if (statements.length > 0) await storage.transact({ kind: "registry", tenantId }, statements);
    },
  } satisfies Module;
}
