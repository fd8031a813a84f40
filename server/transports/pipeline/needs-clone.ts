import { type Endpoints, isAmong } from "./needs-worker.ts";

/** Maximum time for which a request that reports no progress waits for a clone, in ms. Clients and proxies would give up later. */
export const CLONE_WAIT_MS = 15_000;

/** The others either need no files, or wait where their work begins, as turns, forks and reviews do. */
const NEED_CLONE = new Set<string>([
  "SessionFiles",
  "SessionChanges",
  "SessionCommits",
  "SessionDrafts",
  "SessionBranch",
  "SessionBranchNames",
  "SessionDiscards",
  "SessionPullRequests.push",
  "SessionPullRequests.propose",
  "SessionTests.run",
  "Reviews.estimate",
  "Landings.create",
] satisfies Endpoints[]);

/** Whether an endpoint would fail, or find no files, while the repository of its session is being cloned. */
export function needsClone(operation: string): boolean {
  return isAmong(NEED_CLONE, operation);
}
