import type { EncryptedColumn, Module, ModuleContext } from "../../core/modules/module.ts";
import { GithubIntegration } from "../../repositories/hosts/github/github-integration.ts";
import { GithubJournal } from "../../repositories/hosts/github/github-journal.ts";
import { GithubOperations } from "../../repositories/hosts/github/github-operations.ts";
import { IntegrationStore, rejectStrangers } from "./integration-store.ts";
import { IntegrationsOperations } from "./integrations-operations.ts";
import { IntegrationsService } from "./integrations-service.ts";

export const INTEGRATION_SECRETS: EncryptedColumn = { table: "integrations", column: "secrets", path: "integrations", names: "name" };

export type Integrations = ReturnType<typeof integrationsModule>;

export function integrationsModule(context: ModuleContext) {
  const { storage, config, secrets, now } = context;
  const store = new IntegrationStore(storage, secrets);
  const service = new IntegrationsService({ ...context, store });
  const github = new GithubIntegration(service, config.integrationNetworks, now);
  service.add(github);
  const journal = new GithubJournal(storage);
  return {
    service,
    github,
    operations: { github: new GithubOperations(github, journal, context), integrations: new IntegrationsOperations(service, store) },
    encryptedColumns: [INTEGRATION_SECRETS],
    dependents: async (tenantId) =>
      (await store.list(tenantId)).map(({ name, settings: { agentType, projectId } }) => ({
        kind: "integration",
        name,
        needs: { agent: [agentType], project: [projectId] },
      })),
    holdingsOf: async (tenantId, userId) =>
      (await store.list(tenantId)).flatMap(({ name: id, connectedBy, settings }) => [
        ...(connectedBy === userId ? [{ kind: "integration", id, outcome: "kept" } as const] : []),
        ...(settings.strangers === userId ? [{ kind: "strangers", id, outcome: "stopped" } as const] : []),
      ]),
    onMemberRemoval: async (tenantId, userId, actor) =>
      (await store.list(tenantId)).flatMap((connection) =>
        connection.settings.strangers === userId ? rejectStrangers(connection, actor) : [],
      ),
    stop: () => service.close(),
    tenantsToStart: () => store.tenants(),
    startTenant: (tenantId) => service.openTenant(tenantId),
    stopTenant: (tenantId) => service.stopTenant(tenantId),
  } satisfies Module & { service: IntegrationsService; github: GithubIntegration };
}
