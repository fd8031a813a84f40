import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { SideQuestions } from "../../sessions/api/background/side-questions.ts";
import { createChanges } from "../../sessions/changes/create-changes.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SessionRepositories } from "../../sessions/session-repositories.ts";
import type { Credentials } from "../credentials/credentials.ts";
import type { Integrations } from "../integrations/integrations-module.ts";
import { BranchOperations } from "./branch/branch-operations.ts";
import { createClones } from "./clones/create-clones.ts";
import type { WorkspaceFiller } from "./clones/workspace-filler.ts";
import { baseRemotes } from "./deliveries/base-remotes.ts";
import { CommitsOperations } from "./deliveries/commits-operations.ts";
import { GitConventions } from "./deliveries/git-conventions.ts";
import { DiscardsOperations } from "./discards/discards-operations.ts";
import { type DraftHooks, DraftsOperations } from "./drafts/drafts-operations.ts";
import type { FolderAccess } from "./folders/folder-access.ts";
import { FoldersOperations } from "./folders/folders-operations.ts";
import { HostGrantStore } from "./host-grants/host-grant-store.ts";
import { HostGrantsOperations, SessionHostGrantsOperations } from "./host-grants/host-grants-operations.ts";
import { deleteRulesOf, PermissionRules } from "./permission-rules/permission-rules.ts";
import { PreparedClones, provisionalBranch } from "./prepared-clones.ts";
import { pullRequestParts } from "./pull-requests/pull-requests-parts.ts";
import { unpushedCommits } from "./pull-requests/push/folder-remote.ts";
import type { ProposalParts } from "./pull-requests/unattended-proposals.ts";
import { Registration, type RepositoryRegistry } from "./registration.ts";
import type { GitAccessOptions } from "./remotes/git-access.ts";
import { createRemoteParts } from "./remotes/remote-parts.ts";
import { RepositoriesOperations } from "./repositories-operations.ts";
import { SetupOperations } from "./setup/setup-operations.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly integrations: Integrations;
  readonly credentials: { readonly store: Credentials };
  readonly hooks: DraftHooks;
}

/** Serves the repositories of tenants, the clones of sessions, and the way back of their work. */
export function repositoriesModule(context: ModuleContext, needs: Needs) {
  const { parts, integrations } = needs;
  const credentials = needs.credentials.store;
  const { config, now } = context;
  const pushes: Pick<GitAccessOptions, "push" | "onMoved"> = {
    push: async (request) =>
      pullRequests.service.pushForProgram(await parts.directory.find(request.remote.tenantId, request.sessionId), request),
    onMoved: async (tenantId, sessionId, move) =>
      pullRequests.service.followPush(tenantId, await parts.directory.find(tenantId, sessionId), move),
  };
  const { store, folders, remotes, branches, names, gitAccess, mirrors, removal } = createRemoteParts(
    context,
    parts,
    integrations,
    credentials,
    pushes,
  );
  const changes = createChanges(context, parts.git, baseRemotes(remotes, mirrors, config.devMode ? unpushedCommits : null));
  const conventions = new GitConventions({ ...context, ...parts, remotes, isDevelopment: config.devMode });
  const pullRequests = pullRequestParts(context, parts, { github: integrations.github, remotes, gitAccess, branches, names, conventions });
  const commits = new CommitsOperations(context, parts, remotes, conventions, names);
  const questions = new SideQuestions({ ...context, ...parts });
  const registration = new Registration(folders, config.integrationNetworks);
  const permissionRules = new PermissionRules(context);
  const hostGrants = new HostGrantStore(context);
  const grantParts = { ...context, ...parts, hostGrants, repositories: store };

  const clones = createClones(context, parts, {
    store,
    remotes,
    mirrors,
    gitAccess,
    github: integrations.github,
    pullRequests: pullRequests.service,
  });
  parts.launchSettings.add(conventions.provide);
  parts.launchSettings.add(provisionalBranch);

  return {
    folders,
    permissionRules,
    repositories: clones.service,
    preparedClones: new PreparedClones({ ...context, remotes, gitAccess, clones: clones.service, queue: clones.queue }),
    filler: clones.filler,
    registry: { store, registration },
    proposalParts: { owners: parts.owners, diffs: changes.diffs, commits, pullRequests: pullRequests.service },
    operations: {
      repositories: new RepositoriesOperations({
        store,
        registration,
        remotes,
        mirrors,
        removal,
        hostGrants,
        credentials,
        catalogues: parts.catalogues,
        now,
        devMode: config.devMode,
      }),
      repositorySetups: new SetupOperations({ config, store, remotes, mirrors }),
      folders: new FoldersOperations(folders),
      permissionRules,
      hostGrants: new HostGrantsOperations(grantParts),
      sessionHostGrants: new SessionHostGrantsOperations(grantParts),
      sessionChanges: changes.operations,
      sessionCommits: commits,
      sessionDiscards: new DiscardsOperations(context.storage, parts.git),
      sessionDrafts: new DraftsOperations({ ...context, diffs: changes.diffs, questions, hooks: needs.hooks }),
      sessionBranch: new BranchOperations({ ...context, ...parts, remotes, mirrors, branches, conventions, diffs: changes.diffs }),
      sessionBranchNames: names,
      ...pullRequests.operations,
    },
    jobs: pullRequests.jobs,
    auditNames: [{ prefix: "repositories/", table: "repositories", id: "id", name: "name" }],
    onMemberRemoval: async (_tenantId, userId) => [deleteRulesOf(userId)],
    sweep: (tenantIds) => removal.sweepStore(tenantIds),
    sweepFolder: (tenantIds) => removal.sweepFolder(tenantIds),
    start: () => hostGrants.setBound(config.sandbox.grantableHosts ?? []),
    async stop() {
      questions.stop();
      await clones.stop();
      await gitAccess.close();
      await Promise.all([changes.stop(), mirrors.close()]);
    },
    tenantsToStart: clones.tenantsToStart,
    startTenant: clones.startTenant,
    async closeTenant(tenantId) {
      await clones.closeTenant(tenantId);
      await mirrors.stop((remote) => remote.tenantId === tenantId);
    },
  } satisfies Module & {
    folders: FolderAccess;
    permissionRules: PermissionRules;
    filler: WorkspaceFiller;
    registry: RepositoryRegistry;
    repositories: SessionRepositories;
    preparedClones: PreparedClones;
    proposalParts: ProposalParts;
  };
}
