import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { found } from "../../core/request/resource.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { mirrorOf } from "../../sessions/git/session-base.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { FolderAccess } from "../folders/folder-access.ts";
import { checkRepositoryFolder } from "../folders/folder-check.ts";
import { cloneUrl, gitHostOf, isSameRepository, repositoryAt, UNKNOWN_GITHUB } from "../git-address.ts";
import { NotInstalledError } from "../hosts/github/app/app-errors.ts";
import type { GithubIntegration } from "../hosts/github/github-integration.ts";
import type { RejectedGitRequest } from "../hosts/github/github-login.ts";
import { urlsOf } from "./mirror-git.ts";
import type { Remote } from "./remote.ts";
import { repositoryRemoved } from "./removed-repository.ts";
import type { RepositoryFields, RepositoryStore } from "./repository-store.ts";

/** The credentials that a tenant has stored. */
export interface Credentials {
  /** Returns the value of a credential; null if the tenant has none with this name. */
  find(tenantId: string, name: string): Promise<string | null>;
}

export interface RemotesOptions {
  readonly layout: Layout;
  readonly store: Pick<RepositoryStore, "read" | "all" | "update">;
  readonly folders: Pick<FolderAccess, "check">;
  readonly github: Pick<GithubIntegration, "apiUrl" | "gitToken" | "nextGitToken">;
  readonly credentials: Credentials;
  /** Whether the gateway's user is the one who creates sessions. */
  readonly devMode: boolean;
}

/** Maximum number of former URLs of a repository that its sessions can use. Each adds to the environment of their programs. */
const MAX_FORMER_LOCATIONS = 20;

/** Finds the remotes of repositories and sessions. Checks each time that a folder may still be used, so do not keep the results. */
export class Remotes {
  readonly #options: RemotesOptions;

  constructor(options: RemotesOptions) {
    this.#options = options;
  }

  /** @throws GatewayError NOT_FOUND; INVALID_STATE or FORBIDDEN if its folder can no longer be used */
  async ofRepository(tenantId: string, id: string): Promise<Remote> {
    return this.checked(this.of(tenantId, found(await this.#options.store.read(tenantId, id), "repository")));
  }

  /**
   * Returns null for a session that began without a repository.
   *
   * @throws GatewayError INVALID_STATE if the repository was removed; INTEGRATION_NOT_CONNECTED; those of `ofRepository` for a folder
   */
  async ofSession(tenantId: string, { source }: Pick<SessionRecord, "source">): Promise<Remote | null> {
    if (source === null) return null;
    const mirror = mirrorOf(this.#options.layout, tenantId, source);
    return withFormerLocations(await this.#stillRegistered(tenantId, source.repositoryId, mirror));
  }

  /** Returns a remote as it is now, with the same mirror. Throws like `ofSession`. */
  current({ tenantId, id, mirror }: Remote): Promise<Remote> {
    return this.#stillRegistered(tenantId, id, mirror);
  }

  async #stillRegistered(tenantId: string, id: string, mirror: string): Promise<Remote> {
    const repository = await this.#options.store.read(tenantId, id);
    if (repository === null) throw repositoryRemoved();
    return this.checked({ ...this.of(tenantId, repository), mirror });
  }

  /** Returns the remotes of all registered repositories, without checking folders. */
  async list(tenantId: string): Promise<Remote[]> {
    return (await this.#options.store.all(tenantId)).map((repository) => this.of(tenantId, repository));
  }

  /** Returns the remote of a repository, without checking its folder. */
  of(
    tenantId: string,
    { id, name, kind, location, credential, ownLogin, setupCommand, copyFiles, isTrusted, project }: RepositoryFields,
  ): Remote {
    const mirror = this.#options.layout.mirror(tenantId, id);
    const own = kind === "folder" && this.#options.devMode && { isOwn: true };
    return {
      tenantId,
      id,
      name,
      kind,
      location,
      ...own,
      isTrusted,
      ...(project?.hasPredecessor && { hasPredecessor: true }),
      mirror,
      credential,
      ownLogin,
      setupCommand,
      copyFiles: copyFiles ?? [],
    };
  }

  /** Returns a remote if its folder can be used, or its server is known. @throws GatewayError INVALID_STATE, FORBIDDEN, INTEGRATION_NOT_CONNECTED */
  async checked(remote: Remote): Promise<Remote> {
    if (remote.kind === "github" && remote.location.startsWith(`${UNKNOWN_GITHUB}/`)) return this.#atIntegration(remote);
    if (remote.kind !== "folder") return remote;
    const real = await checkRepositoryFolder(this.#options.folders, remote.tenantId, remote.location).catch((error: unknown) => {
      throw error instanceof GatewayError && error.code === "NOT_FOUND" ? new GatewayError("INVALID_STATE", error.message) : error;
    });
    if (real === remote.location) return remote;
    throw new GatewayError("INVALID_STATE", "The folder of the repository has been replaced by a link. Register it again.");
  }

  /**
   * Returns the token for the server of a remote, or `USER:PASSWORD`; null if it has none. The token of the GitHub integration is only for
   * the server of the integration.
   *
   * @throws GatewayError INVALID_STATE if the credential is missing; CONFIG_UNAVAILABLE, INTEGRATION_NOT_CONNECTED, INTEGRATION_REFUSED
   */
  async token(remote: Remote): Promise<string | null> {
    const { tenantId, location, credential } = remote;
    if (credential !== null) {
      const value = await this.#options.credentials.find(tenantId, credential).catch((error: unknown) => {
        throw error instanceof SealedSecretError ? new GatewayError("INVALID_STATE", error.message) : error;
      });
      if (value !== null) return value.trim();
      throw new GatewayError("INVALID_STATE", `The repository needs the credential ${credential}, which does not exist. Store it.`);
    }
    if (!(await this.#usesIntegration(remote))) return null;
    return this.#options.github.gitToken(tenantId, repositoryAt(location)).catch((error: unknown) => {
      // The repository may be public.
      if (error instanceof NotInstalledError) return null;
      throw error;
    });
  }

  /** Returns the token with which to repeat a request that the server has rejected; null if there is none. Throws the reason if it is known. */
  async nextToken(remote: Remote, rejected: RejectedGitRequest): Promise<string | null> {
    if (!(await this.#usesIntegration(remote))) return null;
    return this.#options.github.nextGitToken(remote.tenantId, repositoryAt(remote.location), rejected);
  }

  async #usesIntegration({ tenantId, kind, location, credential }: Remote): Promise<boolean> {
    if (kind !== "github" || credential !== null) return false;
    try {
      return new URL(gitHostOf(await this.#options.github.apiUrl(tenantId))).origin === new URL(location).origin;
    } catch (error) {
      if (error instanceof GatewayError && error.code === "INTEGRATION_NOT_CONNECTED") return false;
      throw error;
    }
  }

  /** Moves a repository from `UNKNOWN_GITHUB` to the server of the integration. If the location is taken, only the result has it. */
  async #atIntegration(remote: Remote): Promise<Remote> {
    const { store, github } = this.#options;
    const { tenantId, id } = remote;
    const location = cloneUrl(gitHostOf(await github.apiUrl(tenantId)), repositoryAt(remote.location));
    const all = await store.all(tenantId);
    const stored = all.find((each) => each.id === id && each.location === remote.location);
    if (stored !== undefined && !all.some((other) => isSameRepository(other, location))) {
      await store.update(tenantId, stored, { ...stored, location }, BY_GATEWAY).catch((error: unknown) => {
        if (!isConditionFailure(error)) throw error;
      });
    }
    return { ...remote, location };
  }
}

async function withFormerLocations(remote: Remote): Promise<Remote> {
  const former = (await urlsOf(remote.mirror)).filter((url) => url !== remote.location);
  return former.length === 0 ? remote : { ...remote, formerLocations: former.slice(-MAX_FORMER_LOCATIONS) };
}
