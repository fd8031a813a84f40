import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { People } from "../../identity/people/people-module.ts";
import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { AutomationCosts } from "../jobs/automation-costs.ts";
import type { repositoriesModule } from "../repositories-module.ts";
import type { TestRuns } from "../test-runs/test-runs-module.ts";
import { announceJob, askJob, fixJob, reviewerArchiver, testJob } from "./review-jobs.ts";
import { ReviewStore } from "./review-store.ts";
import { type ReviewParts, Reviews } from "./reviews.ts";
import { ReviewsOperations } from "./reviews-operations.ts";
import { automaticJob, completedTurns } from "./unattended.ts";

interface Needs {
  readonly sessions: Sessions & { readonly operations: Pick<ReviewParts, "agents"> };
  readonly people: People;
  readonly repositories: ReturnType<typeof repositoriesModule>;
  readonly testRuns: TestRuns;
  readonly automationCosts: AutomationCosts;
  readonly turnCalls: Pick<ReviewParts, "checker">;
}

/** Serves reviews: a second agent makes claims about the work of a session, and the gateway tests them. */
export function reviewsModule(context: ModuleContext, { sessions, people, repositories, testRuns, turnCalls, automationCosts }: Needs) {
  const parts: ReviewParts = {
    ...context,
    sessions,
    members: people.members,
    apiKeys: people.apiKeys,
    store: new ReviewStore(context),
    checkpoints: new CheckpointHistory(context.storage),
    diffs: repositories.diffs,
    repositories: repositories.registry.store,
    agents: sessions.operations.agents,
    runner: testRuns.runner,
    checker: turnCalls.checker,
    automationCosts,
  };
  const service = new Reviews(parts);
  const archive = reviewerArchiver(parts);
  return {
    service,
    parts,
    operations: { reviews: new ReviewsOperations(parts, service) },
    jobs: [askJob(parts, archive), testJob(parts, archive), fixJob(parts), announceJob(parts), automaticJob(parts, service)],
    readers: [completedTurns(parts)],
  } satisfies Module & { service: Reviews; parts: ReviewParts };
}
