import type { ConfigStore } from "../config-store.ts";
import { GATEWAY_ACTOR } from "../configuration-service.ts";
import { userRoots } from "../namespaces.ts";

/** Deletes the preferences and devices of a user. @throws GatewayError CONFIG_UNAVAILABLE */
export async function eraseUser(store: ConfigStore, tenantId: string, userId: string): Promise<void> {
  if (!(await store.mayHaveEntries())) return;
  const tenant = await store.tenant(tenantId);
  const listed = await Promise.all(userRoots(tenantId, userId).map((root) => store.namespaces(root)));
  for (const namespace of listed.flat()) await tenant.clear(namespace, GATEWAY_ACTOR);
}
