import { randomUUID } from "node:crypto";
import { LIMITS } from "../../generated/gateway/limits.ts";
import { SCALARS } from "../../generated/gateway/scalars.ts";
import type { RepositoryReference, SourceReference } from "../../generated/gateway/types.ts";
import type { ModuleContext } from "../core/modules/module.ts";
import type { Call } from "../core/request/call.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import { retryOnConflict } from "../core/request/resource.ts";
import { type Actor, BY_GATEWAY } from "../core/storage/journal-entry.ts";
import { omitUndefined } from "../core/util/objects.ts";
import { orElse } from "./failures.ts";
import { cloneUrl, gitHostOf, isSameRepository, UNKNOWN_GITHUB } from "./git-address.ts";
import { findRepository } from "./hosts/github/find-repository.ts";
import type { GithubIntegration } from "./hosts/github/github-integration.ts";
import type { Repository } from "./hosts/github/github-login.ts";
import { newSettings } from "./registration.ts";
import type { RepositoryStore } from "./remotes/repository-store.ts";

export interface GithubRepositoriesOptions extends Pick<ModuleContext, "now"> {
  readonly store: Pick<RepositoryStore, "all" | "insert" | "update">;
  readonly github: Pick<GithubIntegration, "ask" | "apiUrl">;
}

/** The cause of a registration. */
interface Registrant {
  readonly tenantId: string;
  readonly userId: string;
  readonly actor: Actor;
  /** Set for stored data. Its repository is in use already, so it is trusted, and may exceed the limit. */
  readonly isConversion?: boolean;
}

/** Finds or registers repositories of the GitHub integration by their names. Any member can cause that, so it sets no credential or command. */
export class GithubRepositories {
  readonly #options: GithubRepositoriesOptions;

  constructor(options: GithubRepositoriesOptions) {
    this.#options = options;
  }

  /** Returns the long form of the `repository` in a request. @throws GatewayError NOT_FOUND, CONFLICT; errors of GitHub */
  async expand(reference: RepositoryReference, { membership, actor }: Pick<Call, "membership" | "actor">): Promise<SourceReference> {
    const { tenantId, userId } = membership;
    const present = await findRepository(this.#options.github, tenantId, reference);
    return this.register({ ...reference, ...present }, { tenantId, userId, actor }, reference);
  }

  /** Like `expand`, but GitHub need not be connected yet. */
  expandForProject(reference: RepositoryReference, call: Pick<Call, "membership" | "actor">): Promise<SourceReference> {
    const { tenantId, userId } = call.membership;
    return this.expand(reference, call)
      .catch(orElse(null, "INTEGRATION_NOT_CONNECTED"))
      .then((source) => source ?? this.register(reference, { tenantId, userId, actor: call.actor }));
  }

  /** Like `register`, for a stored project or host grant of a member. */
  convert(tenantId: string, reference: RepositoryReference, userId: string): Promise<SourceReference> {
    return this.register(reference, { tenantId, userId, actor: BY_GATEWAY, isConversion: true });
  }

  /**
   * Finds or registers a repository without asking GitHub, which need not be connected.
   *
   * @param former its earlier name. A registration under it moves, because git follows no redirect. Another owner inherits no consent
   * @throws GatewayError CONFLICT at the limit
   */
  async register(reference: RepositoryReference, by: Registrant, former: Repository = reference): Promise<SourceReference> {
    const { store, github, now } = this.#options;
    const { tenantId, userId: createdBy, actor, isConversion = false } = by;
    const server = await github.apiUrl(tenantId).then(gitHostOf, orElse(UNKNOWN_GITHUB, "INTEGRATION_NOT_CONNECTED"));
    const location = cloneUrl(server, reference);
    const limit = isConversion ? Number.MAX_SAFE_INTEGER : LIMITS.repositories;
    const name = `${reference.owner}/${reference.name}`.slice(0, SCALARS.RepositoryTitle.maxLength);
    const repositoryId = await retryOnConflict(async () => {
      const all = await store.all(tenantId);
      const find = (named: Repository) =>
        [server, UNKNOWN_GITHUB].flatMap((host) => all.filter((each) => isSameRepository(each, cloneUrl(host, named))))[0];
      const registered = find(reference);
      if (registered !== undefined) return registered.id;
      const renamed = former.owner.toLowerCase() === reference.owner.toLowerCase() ? find(former) : undefined;
      if (renamed !== undefined) {
        await store.update(tenantId, renamed, { ...renamed, location }, actor);
        return renamed.id;
      }
      if (all.length >= limit) {
        const problem = `${name} cannot be registered, because the tenant has reached the maximum of ${limit} repositories.`;
        throw new GatewayError("CONFLICT", `${problem} An administrator can remove one.`);
      }
      const id = randomUUID();
      const settings = newSettings({ name, isTrusted: isConversion }, location);
      await store.insert(
        tenantId,
        { id, kind: "github", location, ...settings, createdBy, createdAt: now(), version: 1 },
        actor,
        [],
        limit,
      );
      return id;
    });
    return { repositoryId, ...omitUndefined({ ref: reference.ref }) };
  }
}
