import type { ModuleContext } from "../../../core/modules/module.ts";
import type { SessionParts } from "../../../sessions/session-parts.ts";
import type { GithubIntegration } from "../../integrations/github/github-integration.ts";
import type { GitConventions } from "../deliveries/git-conventions.ts";
import type { BranchNames } from "../remotes/branch-names.ts";
import type { GitAccess } from "../remotes/git-access.ts";
import type { Searched } from "../remotes/pull-request-search.ts";
import type { Remotes } from "../remotes/remotes.ts";
import type { SessionBranches } from "../remotes/session-branches.ts";
import { CheckoutsOperations } from "./checkouts-operations.ts";
import { DeliveryWaysOperations } from "./delivery-ways.ts";
import { FeedbackReader } from "./feedback/feedback-reader.ts";
import { CodeHosts } from "./hosts/code-hosts.ts";
import { searchJob, type WatchOptions, watchJob } from "./pull-request-watch.ts";
import { PullRequests } from "./pull-requests.ts";
import { PullRequestsOperations } from "./pull-requests-operations.ts";
import { Pusher } from "./push/pusher.ts";

interface Needs {
  readonly github: GithubIntegration;
  readonly remotes: Remotes;
  readonly gitAccess: GitAccess;
  readonly branches: SessionBranches;
  readonly names: BranchNames;
  readonly conventions: GitConventions;
}

/** Creates the operations and the jobs for pushes and pull requests. */
export function pullRequestParts(
  { storage, config, now, logger }: ModuleContext,
  { git, directory, owners, records }: SessionParts,
  { github, remotes, gitAccess, branches, names, conventions }: Needs,
) {
  const hosts = new CodeHosts({ github, remotes, gitAccess, networks: config.integrationNetworks });
  const pusher = new Pusher({
    layout: storage.layout,
    checkpoints: git.checkpoints,
    sandboxes: git.sandboxes,
    gitAccess,
    branches,
    names,
    conventions,
    logger,
  });
  const reader = new FeedbackReader(git.checkpoints);
  const pullRequests = new PullRequests({ storage, git, remotes, hosts, pusher, branches, reader, devMode: config.devMode, now });
  directory.keepWhile((sessionId) => pullRequests.isBusy(sessionId));
  const watching: WatchOptions = {
    records,
    now,
    read: (...args) => pullRequests.read(...args),
    isFound: async (...args) => (await pullRequests.find(...args)) !== null,
    refresh: owners.define<Searched, unknown>("session.pull_request", (session, { tenantId, branch }) =>
      pullRequests.refresh(tenantId, session, branch),
    ),
  };
  return {
    service: pullRequests,
    operations: {
      sessionPullRequests: new PullRequestsOperations(pullRequests, storage),
      checkouts: new CheckoutsOperations(pullRequests, storage),
      sessionDeliveryWays: new DeliveryWaysOperations({ remotes, hosts, devMode: config.devMode }),
    },
    jobs: [watchJob(watching), searchJob(watching)],
  };
}
