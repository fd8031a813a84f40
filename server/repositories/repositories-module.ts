import type { Module, ModuleContext } from "../core/modules/module.ts";
import type { People } from "../identity/people/people-module.ts";
import { SideQuestions } from "../sessions/api/background/side-questions.ts";
import { createChanges } from "../sessions/changes/create-changes.ts";
import type { Diffs } from "../sessions/changes/diffs.ts";
import type { SessionParts } from "../sessions/session-parts.ts";
import type { SessionRepositories } from "../sessions/session-repositories.ts";
import { BranchOperations } from "./branch/branch-operations.ts";
import { CloneDrivers } from "./clones/clone-drivers.ts";
import { createClones } from "./clones/create-clones.ts";
import { UpdateDownloads } from "./clones/update-downloads.ts";
import type { WorkspaceFiller } from "./clones/workspace-filler.ts";
import { baseRemotes } from "./deliveries/base-remotes.ts";
import { CommitsOperations } from "./deliveries/commits-operations.ts";
import { GitConventions } from "./deliveries/git-conventions.ts";
import { DiscardsOperations } from "./discards/discards-operations.ts";
import { type DraftHooks, DraftsOperations } from "./drafts/drafts-operations.ts";
import { filteredDiff } from "./drivers/filtered-diff.ts";
import { mergeRulesOf } from "./drivers/merge-drivers.ts";
import { SessionDrivers } from "./drivers/session-drivers.ts";
import type { FolderAccess } from "./folders/folder-access.ts";
import { FoldersOperations } from "./folders/folders-operations.ts";
import type { GithubRepositories } from "./github-repositories.ts";
import type { GithubIntegration } from "./hosts/github/github-integration.ts";
import { HostGrantStore } from "./network-grants/host-grant-store.ts";
import { HostGrantsOperations, SessionHostGrantsOperations } from "./network-grants/host-grants-operations.ts";
import { OutgoingCheck } from "./outgoing/outgoing-check.ts";
import { deleteRulesOf, PermissionRules } from "./permission-rules/permission-rules.ts";
import { PreparedClones, provisionalBranch } from "./prepared-clones.ts";
import { DeliveryWaysOperations } from "./pull-requests/delivery-ways.ts";
import { FeedbackReader } from "./pull-requests/feedback/feedback-reader.ts";
import { CodeHosts } from "./pull-requests/host-access/code-hosts.ts";
import { searchJob, type WatchOptions, watchJob } from "./pull-requests/pull-request-watch.ts";
import { PullRequests } from "./pull-requests/pull-requests.ts";
import { PullRequestsOperations } from "./pull-requests/pull-requests-operations.ts";
import { unpushedCommits } from "./pull-requests/push/folder-push.ts";
import { Pusher } from "./pull-requests/push/pusher.ts";
import { type UnattendedProposals, unattendedProposals } from "./pull-requests/unattended-proposals.ts";
import { Registration, type RepositoryRegistry } from "./registration.ts";
import type { GitAccessOptions } from "./remotes/git-access.ts";
import { BRANCHES } from "./remotes/proxy/ref-updates.ts";
import type { Searched } from "./remotes/pull-request-search.ts";
import { createRemoteParts } from "./remotes/remote-parts.ts";
import type { Credentials } from "./remotes/remotes.ts";
import { RepositoriesOperations } from "./repositories-operations.ts";
import { SetupOperations } from "./setup/setup-operations.ts";
import { RepositoryTrust } from "./trust/repository-trust.ts";

interface Needs {
  readonly parts: SessionParts;
  readonly people: People;
  readonly integrations: { readonly github: GithubIntegration };
  readonly credentials: { readonly store: Credentials };
  readonly githubRepositories: GithubRepositories;
  readonly hooks: DraftHooks;
}

/** Serves the repositories of tenants, the clones of sessions, and the way back of their work. */
export function repositoriesModule(context: ModuleContext, needs: Needs) {
  const { parts, integrations, githubRepositories } = needs;
  const { directory, owners, git, launchSettings } = parts;
  const { storage, config } = context;
  const { devMode, integrationNetworks: networks } = config;
  const [{ github }, credentials] = [integrations, needs.credentials.store];
  const pushes: Pick<GitAccessOptions, "push" | "checkWork" | "onPush" | "onMoved"> = {
    push: async (request) => pullRequests.pushForProgram(await directory.find(request.remote.tenantId, request.sessionId), request),
    checkWork: async (tenantId, sessionId, ...push) => outgoing.checkPush(tenantId, await directory.find(tenantId, sessionId), ...push),
    async onPush(tenantId, sessionId, updates) {
      const session = await directory.find(tenantId, sessionId);
      for (const { ref } of updates) await pullRequests.stopAutoMerge(tenantId, session, ref.slice(BRANCHES.length));
    },
    onMoved: async (tenantId, sessionId, move) => pullRequests.followPush(tenantId, await directory.find(tenantId, sessionId), move),
  };
  const hostGrants = new HostGrantStore(context);
  const remoteParts = createRemoteParts(context, parts, github, credentials, pushes, hostGrants);
  const { store, folders, remotes, names, gitAccess, mirrors, removal } = remoteParts;
  const basics = { ...context, ...parts, ...git, ...remoteParts, layout: storage.layout, devMode, github, credentials };
  const bases = baseRemotes(remotes, mirrors, devMode ? unpushedCommits : null);
  const drivers = new SessionDrivers(basics);
  git.sandboxes.driversOf = (tenantId, session) => drivers.of(tenantId, session);
  git.checkpoints.mergeBy(async (tenantId, record) =>
    mergeRulesOf(await drivers.of(tenantId, record), (work) => git.sandboxes.useForHooks(tenantId, record, work)),
  );
  const changes = createChanges(context, git, bases, filteredDiff({ ...basics, drivers }));
  const cloneDrivers = new CloneDrivers({ ...basics, drivers });
  const conventions = new GitConventions({ ...basics, cloneDrivers });
  const registration = new Registration(folders, networks);
  const hosts = new CodeHosts({ ...basics, networks });
  const trust = new RepositoryTrust(basics);
  const outgoing: OutgoingCheck = new OutgoingCheck({ ...basics, drivers });
  const services = { ...basics, outgoing, trust, drivers, diffs: changes.diffs, conventions, registration, hostGrants, hosts };
  const commits = new CommitsOperations(context, parts, remotes, conventions, names, outgoing);
  const questions = new SideQuestions({ ...context, ...parts });
  const drafts = new DraftsOperations({ ...services, questions, hooks: needs.hooks });
  const discards = new DiscardsOperations(services);
  const permissionRules = new PermissionRules(context);

  const branch = new BranchOperations({ ...services, downloads: new UpdateDownloads(basics) });
  const [pusher, ways] = [new Pusher(services), new DeliveryWaysOperations(services)];
  const pullRequests = new PullRequests({ ...services, pusher, reader: new FeedbackReader(git.checkpoints) });
  const watching: WatchOptions = {
    ...basics,
    read: (...args) => pullRequests.read(...args),
    isFound: async (...args) => (await pullRequests.find(...args)) !== null,
    refresh: owners.define<Searched, unknown>("session.pull_request", (session, { tenantId, branch }) =>
      pullRequests.refresh(tenantId, session, branch),
    ),
  };

  directory.keepWhile((sessionId) => pullRequests.isBusy(sessionId));

  const clones = createClones(context, parts, { ...remoteParts, githubRepositories, pullRequests, trust });
  launchSettings.add(conventions.provide);
  launchSettings.add(cloneDrivers.provide);
  launchSettings.add(provisionalBranch);

  return {
    folders,
    permissionRules,
    hostGrants,
    repositories: clones.service,
    preparedClones: new PreparedClones({ ...basics, clones: clones.service, queue: clones.queue }),
    filler: clones.filler,
    registry: { store, registration },
    diffs: changes.diffs,
    pullRequests,
    /** The services that bring work into its base. */
    delivery: {
      ...{ repositories: store, remotes, gitAccess, mirrors, diffs: changes.diffs, hooksPath: bases.hooksPath },
      ...{ ways, drafts, commits, conventions, branch, pusher, pullRequests, outgoing, discards },
    },
    proposals: unattendedProposals({ ...services, commits, pullRequests, members: needs.people.members }),
    operations: {
      repositories: new RepositoriesOperations(services),
      repositorySetups: new SetupOperations(services),
      folders: new FoldersOperations(folders),
      permissionRules,
      hostGrants: new HostGrantsOperations(services),
      sessionHostGrants: new SessionHostGrantsOperations(services),
      sessionChanges: changes.operations,
      sessionCommits: commits,
      sessionDiscards: discards,
      sessionDrafts: drafts,
      sessionBranch: branch,
      sessionBranchNames: names,
      sessionPullRequests: new PullRequestsOperations(pullRequests),
      sessionDeliveryWays: ways,
    },
    jobs: [watchJob(watching), searchJob(watching)],
    auditNames: [{ prefix: "repositories/", table: "repositories", id: "id", name: "name" }],
    dependents: async (tenantId) =>
      (await store.all(tenantId)).map(({ name, autoReview }) => ({ kind: "repository", name, needs: { agent: [autoReview?.agentType] } })),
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
    hostGrants: HostGrantStore;
    filler: WorkspaceFiller;
    registry: RepositoryRegistry;
    repositories: SessionRepositories;
    preparedClones: PreparedClones;
    diffs: Diffs;
    pullRequests: PullRequests;
    delivery: object;
    proposals: UnattendedProposals;
  };
}
