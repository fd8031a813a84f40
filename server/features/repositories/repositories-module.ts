import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { CommitsOperations } from "./deliveries/commits-operations.ts";
import { FoldersOperations } from "./folders/folders-operations.ts";
import { PullRequestsOperations } from "./pull-requests/pull-requests-operations.ts";
import { RepositoriesOperations } from "./repositories-operations.ts";

/** Serves the repositories of tenants, the clones of sessions, and the way back of their work. */
export function repositoriesModule(_context: ModuleContext, _parts: SessionParts) {
  return {
    operations: {
      repositories: new RepositoriesOperations(),
      folders: new FoldersOperations(),
      sessionCommits: new CommitsOperations(),
      sessionPullRequests: new PullRequestsOperations(),
    },
  } satisfies Module;
}
