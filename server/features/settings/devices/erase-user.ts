import type { ConfigStore } from "../config-store.ts";
import { GATEWAY_ACTOR } from "../configuration-service.ts";
import { deviceNamespace, devicesNamespace, preferencesNamespace, userRoots } from "../namespaces.ts";
import type { TenantConfiguration } from "../tenant-configuration.ts";

/** Deletes the preferences and devices of a user. @throws GatewayError CONFIG_UNAVAILABLE */
export async function eraseUser(store: ConfigStore, tenantId: string, userId: string): Promise<void> {
  if (!(await store.mayHaveEntries())) return;
  const tenant = await store.tenant(tenantId);
  const listed = await Promise.all(userRoots(tenantId, userId).map((root) => store.namespaces(root)));
  const namespaces = listed.every((names) => names !== null) ? listed.flat() : await indexedNamespaces(tenant, tenantId, userId);
  for (const namespace of namespaces) await tenant.clear(namespace, GATEWAY_ACTOR);
}

/** Returns the namespaces of a user in a store that cannot list them. They lack those of devices that were never registered. */
async function indexedNamespaces(tenant: TenantConfiguration, tenantId: string, userId: string): Promise<string[]> {
  const index = devicesNamespace(tenantId, userId);
  const { entries } = await tenant.contents(index);
  // The index after the devices, so that another attempt finds them.
  return [...entries.map(({ key }) => deviceNamespace(tenantId, userId, key)), index, preferencesNamespace(tenantId, userId)];
}
