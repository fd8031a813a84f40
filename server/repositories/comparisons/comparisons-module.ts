import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { repositoriesModule } from "../repositories-module.ts";
import type { TestRuns } from "../test-runs/test-runs-module.ts";
import { attemptForks, attemptJob } from "./attempt-job.ts";
import { ComparisonEstimator, type ComparisonEstimatorOptions } from "./comparison-estimate.ts";
import type { ComparisonFilesOptions } from "./comparison-files.ts";
import { outdatedResults } from "./comparison-reader.ts";
import { ComparisonStore } from "./comparison-store.ts";
import { ComparisonsOperations } from "./comparisons-operations.ts";
import { announceJob, attemptEnds, endJob } from "./session-jobs.ts";
import { testJob } from "./test-job.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly files: { readonly uploads: Uploads };
  readonly people: People;
  readonly settings: ComparisonEstimatorOptions["settings"];
  readonly repositories: ReturnType<typeof repositoriesModule>;
  readonly testRuns: TestRuns;
}

/** Serves comparisons: forks of a session that get one prompt, and test each other. */
export function comparisonsModule(context: ModuleContext, needs: Needs) {
  const { sessions, people, settings, testRuns } = needs;
  const [{ uploads }, repositories] = [needs.files, needs.repositories.registry.store];
  const { storage, gateways, logger, now } = context;
  const store = new ComparisonStore(storage, now);
  const copyFromFork: ComparisonFilesOptions["copyFromFork"] = sessions.owners.define("comparison.base", async (origin, request) => {
    await origin.workspace.restoreFolder();
    await sessions.git.checkpoints.copyFromFork(request.tenantId, origin.record, request.forkId, request);
    await origin.workspace.storeFolder();
    return null;
  });
  const files = async () => {
    const { ComparisonFiles } = await import("./comparison-files.ts");
    return new ComparisonFiles({ storage, store, sessions, runner: await testRuns.runner(), copyFromFork });
  };
  const parts = { store, storage, gateways, sessions, uploads, files, members: people.members, apiKeys: people.apiKeys, logger, now };
  const estimator = new ComparisonEstimator({ sessions, repositories, settings });
  const [forkAttempt, endAttempts] = [attemptForks(parts), attemptEnds(parts)];
  return {
    operations: {
      comparisons: new ComparisonsOperations({
        ...parts,
        estimator,
        repositories,
        outdatedHint: outdatedResults(parts),
        forkAttempt,
        endAttempts,
      }),
    },
    jobs: [attemptJob(parts, forkAttempt), testJob(parts), endJob(endAttempts), announceJob(parts)],
  } satisfies Module;
}
