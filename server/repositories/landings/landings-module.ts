import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { SessionHooks } from "../../sessions/session-hooks.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { AutomationCosts } from "../jobs/automation-costs.ts";
import type { repositoriesModule } from "../repositories-module.ts";
import type { Reviews } from "../reviews/reviews.ts";
import type { TestRuns } from "../test-runs/test-runs-module.ts";
import { readStates } from "./fork-point.ts";
import { admitJob, announceJob, fixRuns, stepJobs, stepRuns, testJob } from "./landing-jobs.ts";

import type { LandingParts } from "./landing-parts.ts";
import { LandingStore } from "./landing-store.ts";
import { Landings } from "./landings.ts";
import { LandingsOperations } from "./landings-operations.ts";
import { SessionTests } from "./session-tests.ts";
import { hasEnded } from "./stored-landing.ts";
import { releaseJob } from "./tasks/release-job.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
  readonly repositories: ReturnType<typeof repositoriesModule>;
  readonly testRuns: TestRuns;
  readonly reviews: { readonly service: Reviews };
  readonly automationCosts: AutomationCosts;
}

/** Serves landings, which get approved work into its base, and the test runs by which people decide to approve. */
export function landingsModule(context: ModuleContext, { sessions, people, repositories, testRuns, reviews, automationCosts }: Needs) {
  const [{ members, apiKeys }, store] = [people, new LandingStore(context)];
  const parts: LandingParts = {
    ...context,
    ...repositories.delivery,
    sessions,
    members,
    apiKeys,
    store,
    reviews: reviews.service,
    automationCosts,
    runner: testRuns.runner,
    runStep: (request, signal) => runStep(request, signal),
    runFix: (request, signal) => runFix(request, signal),
    readStates: sessions.owners.define("landing.states", (session) => readStates(context.storage, session)),
  };
  const [runStep, runFix] = [stepRuns(parts), fixRuns(parts)];
  const [service, sessionTests] = [new Landings(parts), new SessionTests(parts)];
  return {
    service,
    parts,
    async hasCostLimit(tenantId, sessionId) {
      const latest = await store.latest(tenantId, sessionId);
      return latest !== null && !hasEnded(latest.phase) && latest.options.maxCost !== undefined;
    },
    operations: { landings: new LandingsOperations(store, service), sessionTests },
    jobs: [...stepJobs(parts), testJob(parts), admitJob(parts), releaseJob(parts), announceJob(parts, service), sessionTests.job()],
    // A removal has nothing to write, because a landing checks its approver before it acts.
    holdingsOf: async (tenantId, userId) =>
      (await store.approvedBy(tenantId, userId)).map(({ id, sessionId }) => ({ kind: "landing", id, sessionId, outcome: "stopped" })),
  } satisfies Module & { service: Landings; parts: LandingParts; hasCostLimit: SessionHooks["hasLimitedLanding"] };
}
