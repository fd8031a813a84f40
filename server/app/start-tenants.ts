import type { NamedModule } from "../core/modules/module.ts";
import type { Logger } from "../core/observability/logger.ts";
import type { SessionDirectory } from "../sessions/directory/session-directory.ts";

/** Calls `startTenant` of each module for the tenants that need it. Logs failures, so that they do not affect other tenants. */
export async function startTenants(
  modules: readonly NamedModule[],
  directory: Pick<SessionDirectory, "tenants" | "isActive">,
  log: Logger,
  closing: AbortSignal,
): Promise<void> {
  const starting = modules.filter(({ startTenant }) => startTenant !== undefined);
  const needs = await Promise.all(starting.map(async (module) => new Set(await (module.tenantsToStart?.() ?? directory.tenants()))));
  // Tenant by tenant, because only a limited number of registry files stay open.
  for (const tenantId of new Set(needs.flatMap((tenantIds) => [...tenantIds]))) {
    for (const [index, module] of starting.entries()) {
      if (closing.aborted) return;
      if (!needs[index]?.has(tenantId) || !directory.isActive(tenantId)) continue;
      await module
        .startTenant?.(tenantId)
        .catch((error: unknown) => log.warn({ tenantId, part: module.name, error }, "continuing the work of a tenant failed"));
    }
  }
}
