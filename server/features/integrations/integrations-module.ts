import type { EncryptedColumn, Module, ModuleContext } from "../../core/modules/module.ts";
import { restrictedRequest } from "../../core/security/restricted-fetch.ts";
import { isResponsible } from "../../core/util/responsible.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { CheckoutsOperations } from "./github/checkouts-operations.ts";
import { GitProxy } from "./github/git-proxy.ts";
import { GithubIntegration } from "./github/github-integration.ts";
import { GithubJournal } from "./github/github-journal.ts";
import { GithubOperations } from "./github/github-operations.ts";
import { GithubRepositories } from "./github/github-repositories.ts";
import { SessionBranches } from "./github/session-branches.ts";
import { IntegrationStore } from "./integration-store.ts";
import { IntegrationsOperations } from "./integrations-operations.ts";
import { IntegrationsService } from "./integrations-service.ts";

export const INTEGRATION_SECRETS: EncryptedColumn = { table: "integrations", column: "secrets", path: "integrations", names: "name" };

export function integrationsModule(
  { storage, gateways, gate, config, secrets, log, now }: ModuleContext,
  { directory, owners, provisions, git }: SessionParts,
) {
  const store = new IntegrationStore(storage, secrets);
  const service = new IntegrationsService({ store, gateways, isActive: (tenantId) => gate.isActive(tenantId), now, log });
  const github = new GithubIntegration(service, config.integrationNetworks);
  service.add(github);
  const branches = new SessionBranches(storage.layout);
  const proxy = new GitProxy({
    file: storage.layout.gitProxy,
    access: (tenantId) => github.access(tenantId),
    open: restrictedRequest(config.integrationNetworks),
    owns: (tenantId, sessionId) => !gateways.isCluster || directory.loaded(tenantId, sessionId) !== undefined,
    onRefused: (tenantId) => void service.failed(tenantId, github.name, "GitHub has rejected the token for a repository."),
    onNewBranches: (sessionId, names) => branches.add(sessionId, names),
  });
  const recordOf = async (tenantId: string, sessionId: string) => (await directory.find(tenantId, sessionId)).record;
  const continueOnOwner = owners.define("session.clone", ({ record }, { tenantId }): void => repositories.continueClone(tenantId, record));
  const repositories = new GithubRepositories({
    github,
    proxy,
    branches,
    sandboxes: git.sandboxes,
    storage,
    recordOf,
    changed: (tenantId, sessionId, repository) => git.setFields(tenantId, sessionId, { repository }),
    log,
    ...(gateways.isCluster && { continueOnOwner }),
  });
  // Another gateway would begin a second clone in the same folder.
  directory.keepWhile((sessionId) => repositories.isCloning(sessionId));
  gateways.onGone(() => {
    const resumeAll = async () => {
      for (const tenantId of await directory.tenants()) if (isResponsible(gateways, tenantId)) await repositories.resume(tenantId);
    };
    resumeAll().catch((error: unknown) => log.warn({ error }, "continuing with repositories failed"));
  });
  provisions.add((starting) => repositories.provide(starting));
  const journal = new GithubJournal(storage);
  return {
    service,
    repositories,
    operations: {
      github: new GithubOperations(github, journal),
      checkouts: new CheckoutsOperations(repositories, journal),
      integrations: new IntegrationsOperations(service, store),
    },
    encryptedColumns: [INTEGRATION_SECRETS],
    stop: () => Promise.all([service.close(), repositories.close()]),
    async startTenant(tenantId) {
      await service.openTenant(tenantId);
      await repositories.resume(tenantId);
    },
    stopTenant: (tenantId) => service.stopTenant(tenantId),
    async closeTenant(tenantId) {
      await Promise.all((await directory.ofTenant(tenantId)).map(({ record }) => repositories.end(record.id)));
    },
  } satisfies Module & { service: IntegrationsService; repositories: GithubRepositories };
}
