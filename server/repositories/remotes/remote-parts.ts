import type { ModuleContext } from "../../core/modules/module.ts";
import { restrictedRequest } from "../../core/security/restricted-fetch.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { FolderAccess } from "../folders/folder-access.ts";
import type { GithubIntegration } from "../hosts/github/github-integration.ts";
import { BranchNames } from "./branch-names.ts";
import { CheckedRepositories, type CheckedRepositoriesOptions } from "./checked-repositories.ts";
import { GitAccess, type GitAccessOptions } from "./git-access.ts";
import { MirrorRemoval } from "./mirror-removal.ts";
import { Mirrors } from "./mirrors.ts";
import { GitProxy } from "./proxy/git-proxy.ts";
import { Remotes, type RemotesOptions } from "./remotes.ts";
import { SessionBranches } from "./session-branches.ts";
import { FailedPushes, recordPush } from "./session-pushes.ts";

/** Creates the services that find, reach and mirror remotes. */
export function createRemoteParts(
  { storage, gateways, config, logger, now }: ModuleContext,
  { directory, git, outdateAgents }: SessionParts,
  github: GithubIntegration,
  credentials: RemotesOptions["credentials"],
  pushes: Pick<GitAccessOptions, "push" | "checkWork" | "onPush" | "onMoved">,
  hostGrants: CheckedRepositoriesOptions["hostGrants"],
) {
  const { layout } = storage;
  const { devMode, repositoryRoots, dataDir } = config;
  const folders = new FolderAccess({ devMode, repositoryRoots, dataFolders: [dataDir, layout.files], isCluster: gateways.isCluster });
  const store = new CheckedRepositories({ storage, folders, hostGrants, outdateAgents });
  const remotes = new Remotes({ layout, store, folders, github, credentials, devMode });
  const branches = new SessionBranches(
    layout,
    (remote, refs): Promise<void> => mirrors.fetch(remote, refs),
    // Also within a turn: without the list, the next worker could not push to the branch again.
    (sessionId) => storage.files.sessions.storeOrWarn(sessionId),
  );
  const gitAccess: GitAccess = new GitAccess({
    proxy: new GitProxy(layout.gitProxy, config.checksUser),
    open: restrictedRequest(config.integrationNetworks),
    remotes,
    branches,
    refsAt: (place) => gitAccess.refsAt(place),
    failures: new FailedPushes(layout, async (...session) => (await directory.find(...session)).state.active?.turn.turnId),
    refresh: (remote) => mirrors.refresh(remote),
    fetch: (remote, refs) => mirrors.fetch(remote, refs),
    ...pushes,
    owns: (tenantId, sessionId) => !gateways.isCluster || directory.loaded(tenantId, sessionId) !== undefined,
    async onPush(tenantId, sessionId, updates) {
      await pushes.onPush(tenantId, sessionId, updates);
      await storage.transact({ kind: "registry", tenantId }, recordPush(sessionId, updates, now()));
    },
  });
  const files = storage.files.mirrors;
  const queue = storage.files.onThisDisk(gateways).queue("mirrors");
  const mirrors = new Mirrors({ gitAccess, files, queue, logger });
  const names = new BranchNames({ storage, git, remotes, gitAccess, branches, logger });
  git.checkpoints.onTaken((tenantId, session, checkpoint) => names.followCheckpoint(tenantId, session, checkpoint));
  const removal = new MirrorRemoval({ storage, gateways, store, queue, logger });
  return { store, folders, remotes, branches, names, gitAccess, mirrors, removal };
}
