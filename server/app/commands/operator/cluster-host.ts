import type { Cluster } from "../../../cluster/cluster.ts";
import type { PlatformDatabase } from "../../../core/platform/platform-database.ts";
import { PostgresAccounts } from "../../../identity/provider/store/postgres-accounts.ts";
import { CommandFailure } from "../command-failure.ts";
import type { OperatorRequest, OperatorResponse } from "./commands.ts";
import { COMMANDS } from "./commands.ts";
import { checkedTenant, type Host } from "./host.ts";

/** Runs a command of `diminuendo operator` in a gateway of a cluster, so that its changes reach all gateways. */
export async function answerOperator(cluster: Cluster, platform: PlatformDatabase, request: OperatorRequest): Promise<OperatorResponse> {
  const command = COMMANDS.get(request.name);
  if (command === undefined) return { failure: "The gateway does not know this command. Use the version that it runs." };
  try {
    return { outcome: await command(clusterHost(cluster, platform), request) };
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error;
    return { failure: error.message };
  }
}

function clusterHost({ storage, config }: Cluster, platform: PlatformDatabase): Host {
  return {
    platform,
    accounts: async () => new PostgresAccounts(config.databaseUrl),
    tenant: (tenantId) => checkedTenant(storage.tables.tenantIds, tenantId),
    async changeRegistry(tenantId, statements) {
      if (!storage.hasRegistry(tenantId)) throw new CommandFailure(`Nobody has used the tenant ${tenantId}. Sign in there once.`);
      await storage.transact({ kind: "registry", tenantId }, statements);
    },
    close: () => undefined,
  };
}
