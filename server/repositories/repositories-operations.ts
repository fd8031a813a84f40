import { randomUUID } from "node:crypto";
import { lstat } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../generated/gateway/limits.ts";
import type * as rest from "../../generated/gateway/operations.ts";
import type { AutoReview, Repository, RepositoryPatch } from "../../generated/gateway/types.ts";
import { waitAtMost } from "../../packages/async/timeout.ts";
import type { Catalogues } from "../agents/catalogue.ts";
import { checkUnused } from "../core/modules/dependents.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import { requirePermission } from "../core/request/authorize.ts";
import type { Call } from "../core/request/call.ts";
import { hashVersion } from "../core/request/etag.ts";
import { GatewayError, invalidField } from "../core/request/gateway-error.ts";
import { listed, pageByKey, pageNewestFirst } from "../core/request/paging.ts";
import { checkPreconditions, created, found, rejectFixedFields, retryOnConflict, versioned } from "../core/request/resource.ts";
import { isoTime } from "../core/util/text.ts";
import { PathSearch } from "../files/workspace/path-search.ts";
import { reportingGitErrors } from "../sessions/changes/diffs.ts";
import type { OutdateAgents } from "../sessions/directory/outdate-agents.ts";
import { GitError } from "../sessions/git/git.ts";
import { MAX_NAMED_PATHS } from "../sessions/git/store-queries.ts";
import { fetchUpstream } from "./clones/upstream-branch.ts";
import type { OwnLogin } from "./folders/consent.ts";
import { listUncommitted } from "./folders/folder-git.ts";
import { folderServers } from "./folders/folder-servers.ts";
import type { HostGrantStore } from "./network-grants/host-grant-store.ts";
import { withAccount } from "./pull-requests/host-access/gh-accounts.ts";
import { ownLoginFor } from "./pull-requests/host-access/own-login.ts";
import { checkSettings, isAt, newSettings, presentCloneSettings, type Registration, storedCloneSettings } from "./registration.ts";
import { type CheckedRepositories, withConsentFor } from "./remotes/checked-repositories.ts";
import { branchesOf } from "./remotes/mirror-git.ts";
import type { MirrorRemoval } from "./remotes/mirror-removal.ts";
import type { MirrorStatus, Mirrors } from "./remotes/mirrors.ts";
import { WAIT_MS } from "./remotes/mirrors.ts";
import type { Remote } from "./remotes/remote.ts";
import { committedPaths, workingPaths } from "./remotes/remote-paths.ts";
import type { Credentials, Remotes } from "./remotes/remotes.ts";
import { type RepositoryFields, withReview, withVersions } from "./remotes/repository-store.ts";

export interface RepositoriesOptions extends Pick<ModuleContext, "modules" | "now"> {
  readonly store: CheckedRepositories;
  readonly registration: Registration;
  readonly remotes: Remotes;
  readonly mirrors: Mirrors;
  readonly removal: Pick<MirrorRemoval, "removeUnused">;
  readonly hostGrants: Pick<HostGrantStore, "deleteOfRepository">;
  readonly credentials: Credentials;
  readonly catalogues: Catalogues;
  readonly outdateAgents: OutdateAgents;
  readonly devMode: boolean;
}

/** REST endpoints of repositories. */
export class RepositoriesOperations implements rest.RepositoriesOperations<Call> {
  readonly #options: RepositoriesOptions;
  readonly #paths = new PathSearch();

  constructor(options: RepositoriesOptions) {
    this.#options = options;
  }

  async list(request: rest.RepositoriesListInput, { membership: { tenantId } }: Call) {
    const { store, remotes } = this.#options;
    const page = await pageNewestFirst(request, (before, limit) => store.list(tenantId, before, limit));
    return listed(page, async (stored) => {
      const repository = (stored.kind === "folder" && (await store.read(tenantId, stored.id))) || stored;
      return toView(repository, await this.#statusOf(remotes.of(tenantId, repository)));
    });
  }

  async create({ body }: rest.RepositoriesCreateInput, call: Call) {
    const { store, registration, remotes, now } = this.#options;
    const { tenantId, userId: createdBy } = call.membership;
    const { kind, credential = null } = body;
    const location = await registration.locationOf(tenantId, body);
    await this.#check(kind, body, call);
    const settings = { ...newSettings(body, location), credential };
    const repository = { id: randomUUID(), kind, location, ...settings, createdBy, createdAt: now(), version: 1 };
    const status = { state: "mirroring", progress: 0 } as const;
    const answer = created(`repositories/${repository.id}`, etagVersion(repository, status), toView(repository, status));
    await retryOnConflict(async () => {
      const others = await store.all(tenantId);
      expectUnregistered(repository, others);
      if (others.length >= LIMITS.repositories) {
        throw new GatewayError("CONFLICT", `The tenant has ${LIMITS.repositories} repositories already. Delete one first.`);
      }
      await store.insert(tenantId, repository, call.actor, call.storeResponse(answer));
    });
    // The first read binds the consent to the project that is there.
    await store.read(tenantId, repository.id);
    this.#mirrorInBackground(remotes.of(tenantId, repository));
    return answer;
  }

  async read({ repositoryId }: rest.RepositoriesReadInput, call: Call) {
    return this.#respondWith(await this.#find(repositoryId, call), call);
  }

  update({ repositoryId, body, ...preconditions }: rest.RepositoriesUpdateInput, call: Call) {
    const { store, registration, remotes, mirrors } = this.#options;
    const { tenantId } = call.membership;
    return retryOnConflict(async () => {
      const old = found(await store.read(tenantId, repositoryId, true), "repository");
      checkPreconditions(preconditions, old.version, "repository");
      rejectFixedFields(body, old, { kind: "Remove the repository, and register it again." });
      const { name = old.name, location: given = old.location, credential = old.credential, autoReview = old.autoReview } = body;
      const location = given === old.location ? given : await registration.locationOf(tenantId, { kind: old.kind, location: given });
      const isMoved = location !== old.location;
      // A credential that the repository keeps counts as named, because the new location receives it.
      await this.#check(old.kind, isMoved ? { ...body, credential } : body, call);
      if (body.autoReview) await this.#checkAutoReview(tenantId, body.autoReview);
      if (isMoved) expectUnregistered({ ...old, location }, await store.all(tenantId));
      const sighting = isMoved ? await store.sightAt(remotes.of(tenantId, { ...old, location, credential }), old, mirrors) : null;
      const kept = sighting === null ? old : withConsentFor({ ...old, ownLogin: null }, sighting);
      const wanted = { ...kept, ...kept.project, location, isTrusted: body.isTrusted ?? kept.isTrusted };
      const ownLogin = await this.#ownLogin(wanted, body, call);
      const reviews = { reviewedSetups: withReview(kept, body.reviewedSetup), acceptedVersions: withVersions(kept, body) };
      const settings = { name, location, credential, ownLogin, autoReview, ...storedCloneSettings({ ...kept, ...body }), ...reviews };
      const repository = { ...kept, ...settings, version: old.version + 1 };
      await (sighting === null
        ? store.update(tenantId, old, settings, call.actor)
        : store.change(tenantId, old, settings, sighting, call.actor));
      if (repository.isTrusted !== old.isTrusted || !isDeepStrictEqual(repository.acceptedVersions, old.acceptedVersions)) {
        await this.#options.outdateAgents({ tenantId, agentTypes: [], repositoryId });
      }
      const remote = remotes.of(tenantId, repository);
      if (isMoved) {
        // The mirror stays, because sessions borrow its objects. Waiting lets the response have the state of the new location.
        const stopped = mirrors.stop((other) => other.id === old.id && other.location !== location);
        await waitAtMost(Promise.allSettled([stopped, mirrors.refresh(remote)]), WAIT_MS);
      } else if (body.credential !== undefined && old.kind !== "folder") this.#mirrorInBackground(remote);
      return this.#respondWith(repository, call);
    });
  }

  async delete({ repositoryId, ...preconditions }: rest.RepositoriesDeleteInput, call: Call) {
    const { store, mirrors, removal, hostGrants } = this.#options;
    const { tenantId } = call.membership;
    await retryOnConflict(async () => {
      const repository = await this.#find(repositoryId, call);
      checkPreconditions(preconditions, repository.version, "repository");
      await checkUnused(this.#options.modules, call.membership, "repository", repositoryId);
      await store.delete(tenantId, repository, call.actor);
    });
    await hostGrants.deleteOfRepository(tenantId, repositoryId);
    await mirrors.stop(({ id }) => id === repositoryId);
    await waitAtMost(removal.removeUnused(tenantId), WAIT_MS);
    return { status: 204 } as const;
  }

  async branches({ repositoryId, includeRemote, ...page }: rest.RepositoriesBranchesInput, { membership: { tenantId } }: Call) {
    const { remotes, mirrors } = this.#options;
    const remote = await remotes.ofRepository(tenantId, repositoryId);
    await mirrors.refreshBriefly(remote);
    await mirrors.expectPresent(remote);
    const branches = new Map<string, string>();
    for (const server of [...(includeRemote ? await reportingGitErrors(() => folderServers(remote)) : []), undefined]) {
      const prefix = server === undefined ? "" : `${server.name}/`;
      for (const { name, commit } of await branchesOf(remote.mirror, server?.name)) branches.set(prefix + name, commit);
    }
    return listed(
      pageByKey(page, [...branches], ([name]) => name),
      ([name, commit]) => ({ name, commit }),
    );
  }

  async upstream({ repositoryId }: rest.RepositoriesUpstreamInput, { membership }: Call) {
    const { remotes, mirrors } = this.#options;
    const remote = await remotes.ofRepository(membership.tenantId, repositoryId);
    if (!remote.isOwn) return { status: 200, body: {} } as const;
    await mirrors.expectPresent(remote);
    const upstream = await reportingGitErrors(() => fetchUpstream(mirrors, remote));
    return { status: 200, body: { ...(upstream && { upstream }) } } as const;
  }

  async findFiles({ repositoryId, query, ref, includeUncommitted }: rest.RepositoriesFindFilesInput, { membership }: Call) {
    const { remotes, mirrors } = this.#options;
    const remote = await remotes.ofRepository(membership.tenantId, repositoryId);
    if (includeUncommitted && (remote.kind !== "folder" || ref !== undefined)) {
      throw invalidField("/includeUncommitted", "requires a folder, and no ref");
    }
    await mirrors.catchUp(remote);
    if (remote.kind !== "folder") await mirrors.expectPresent(remote);
    const key = JSON.stringify([remote.mirror, remote.location, ref, includeUncommitted]);
    const list = () => reportingGitErrors(() => (includeUncommitted ? workingPaths(remote) : committedPaths(remote, ref)));
    return { status: 200, body: await this.#paths.find(key, query, list) } as const;
  }

  async #find(id: string, { membership }: Call): Promise<RepositoryFields> {
    return found(await this.#options.store.read(membership.tenantId, id), "repository");
  }

  /** @throws GatewayError INVALID_MESSAGE, FORBIDDEN, NOT_FOUND */
  async #check(kind: Remote["kind"], body: RepositoryPatch, { membership }: Call): Promise<void> {
    const { credential = null } = body;
    checkSettings(kind, body);
    if (credential === null) return;
    // The caller chooses the server that receives the credential.
    requirePermission(membership, "credential:manage");
    if ((await this.#options.credentials.find(membership.tenantId, credential)) !== null) return;
    const details = [{ path: "/credential", message: "must be a credential of the tenant" }];
    throw new GatewayError("NOT_FOUND", `The credential ${credential} does not exist. Store it first.`, { details });
  }

  /** @throws GatewayError AGENT_NOT_FOUND, INVALID_MESSAGE */
  async #checkAutoReview(tenantId: string, autoReview: AutoReview): Promise<void> {
    const agents = await this.#options.catalogues.of(tenantId);
    agents.check(autoReview.agentType);
    if (autoReview.maxCost !== undefined) agents.checkPrice(autoReview.agentType, "/autoReview/maxCost");
  }

  /** @throws GatewayError FORBIDDEN, INVALID_MESSAGE */
  async #ownLogin(
    remote: Pick<RepositoryFields, "kind" | "location" | "isTrusted" | "ownLogin">,
    { ownLogin: url, ownLoginAccount: account }: rest.RepositoriesUpdateInput["body"],
    { membership }: Call,
  ): Promise<OwnLogin | null> {
    const kept = url === null ? null : remote.ownLogin;
    const changesAccount = account !== undefined && account !== (kept?.account ?? null);
    if (!url && !changesAccount) return kept;
    if (!this.#options.devMode) {
      const details = [{ path: "/ownLogin", message: "must be omitted outside of development mode" }];
      throw new GatewayError("FORBIDDEN", "The gateway uses the logins of its own user only in development mode.", { details });
    }
    requirePermission(membership, "credential:manage");
    if (remote.kind !== "folder") throw invalidField("/ownLogin", "must be omitted except for a folder");
    const agreed = url ? await reportingGitErrors(() => ownLoginFor({ ...remote, isOwn: true }, url)) : kept;
    // A repeated agreement keeps its account.
    const ownLogin = agreed && agreed.location === kept?.location ? { ...kept, ...agreed } : agreed;
    return account === undefined ? ownLogin : withAccount({ ...remote, ownLogin }, account);
  }

  async #respondWith(repository: RepositoryFields, { membership }: Call) {
    const remote = this.#options.remotes.of(membership.tenantId, repository);
    const status = await (remote.kind === "folder" ? this.#statusOfFolder(remote) : this.#statusOf(remote));
    return versioned(etagVersion(repository, status), toView(repository, status));
  }

  /** Returns the state of a folder as it is now, rather than at the last refresh. */
  async #statusOfFolder(remote: Remote): Promise<MirrorStatus & Pick<Repository, "uncommittedFiles" | "uncommittedPaths">> {
    const { mirrors } = this.#options;
    const failure = await this.#failureOf(remote);
    if (failure !== null) return failure;
    const isMirrored = (await mirrors.defaultBranch(remote)) !== null;
    const [paths] = await Promise.all([
      listUncommitted(remote.location, AbortSignal.timeout(WAIT_MS)).catch(() => null),
      isMirrored && mirrors.refreshBriefly(remote),
    ]);
    const uncommitted = paths && { uncommittedFiles: paths.length, uncommittedPaths: paths.slice(0, MAX_NAMED_PATHS) };
    return { ...(await this.#statusOf(remote)), ...uncommitted };
  }

  /** Also continues a mirror that a restart has interrupted, or waits for the gateway that creates it. */
  async #statusOf(remote: Remote): Promise<MirrorStatus> {
    const { mirrors, remotes } = this.#options;
    const status = await mirrors.status(remote);
    const isGone = remote.kind === "folder" && (await lstat(remote.location).catch(() => null)) === null;
    if (status.state !== "mirroring" && !isGone) return status;
    const failure = await this.#failureOf(remote);
    if (failure === null)
      remotes
        .checked(remote)
        .then((usable) => mirrors.ready(usable))
        .catch(ignore);
    return failure ?? status;
  }

  /** Returns null unless the folder of a repository can no longer be used, or its server is unknown. */
  async #failureOf(remote: Remote): Promise<MirrorStatus | null> {
    try {
      await this.#options.remotes.checked(remote);
      return null;
    } catch (error) {
      if (error instanceof GatewayError || error instanceof GitError) return { state: "failed", message: error.message };
      throw error;
    }
  }

  /** A failure becomes the repository's `message`. */
  #mirrorInBackground(remote: Remote): void {
    this.#options.mirrors.refresh(remote).catch(ignore);
  }
}

function ignore(): void {}

/** @throws GatewayError CONFLICT if another repository has the same location */
function expectUnregistered({ id, kind, location }: RepositoryFields, registered: readonly RepositoryFields[]): void {
  const same = registered.find((other) => other.id !== id && isAt(other, { kind, location }));
  if (same !== undefined) throw new GatewayError("CONFLICT", `This location is registered already, as the repository ${same.id}.`);
}

/** The ETag includes the state, which changes by itself. */
function etagVersion({ version }: RepositoryFields, status: MirrorStatus): string {
  return `${version}.${hashVersion(status)}`;
}

function toView(repository: RepositoryFields, status: MirrorStatus): Repository {
  const { id, name, kind, location, credential, ownLogin, createdBy, createdAt } = repository;
  return {
    id,
    name,
    kind,
    location,
    ...(credential !== null && { credential }),
    ...(ownLogin && { ownLogin: ownLogin.location }),
    ...(ownLogin?.account && { ownLoginAccount: ownLogin.account }),
    ...presentCloneSettings(repository),
    isTrusted: repository.isTrusted,
    ...(repository.acceptedVersions && { acceptedVersions: [...repository.acceptedVersions] }),
    ...(repository.autoReview && { autoReview: repository.autoReview }),
    ...status,
    createdBy,
    createdAt: isoTime(createdAt),
  };
}
