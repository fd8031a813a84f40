import type { Module, ModuleContext } from "../core/modules/module.ts";
import { GithubRepositories } from "./github-repositories.ts";
import type { GithubIntegration } from "./hosts/github/github-integration.ts";
import { HostGrantStore } from "./network-grants/host-grant-store.ts";
import { RepositoryStore } from "./remotes/repository-store.ts";

interface Needs {
  readonly integrations: { readonly github: GithubIntegration };
}

/** Registers the repositories that requests and stored data name as `owner/name`. Host grants are files, which no migration reaches. */
export function githubRepositoriesModule(context: ModuleContext, { integrations: { github } }: Needs) {
  const service = new GithubRepositories({ store: new RepositoryStore(context.storage), github, now: context.now });
  const hostGrants = new HostGrantStore(context);
  return {
    service,
    startTenant: (tenantId) => hostGrants.convert(tenantId, async (...grant) => (await service.convert(tenantId, ...grant)).repositoryId),
  } satisfies Module & { service: GithubRepositories };
}
