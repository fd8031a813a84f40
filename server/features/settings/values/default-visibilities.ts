import type { SessionVisibility } from "../../../../generated/gateway/types.ts";
import type { ConfigStore } from "../config-store.ts";
import { DEFAULT_VISIBILITY, readSetting } from "../known-settings.ts";
import { lastKnown } from "./last-known.ts";

/**
 * Returns a function that reads the audience of a tenant's new sessions. While the configuration store is unavailable, the value that was
 * read last applies, or else `private`: that can be undone.
 */
export function defaultVisibilities(store: Pick<ConfigStore, "tenant" | "mayHaveEntries">) {
  const read = async (tenantId: string): Promise<SessionVisibility> =>
    (await store.mayHaveEntries()) ? readSetting(await store.tenant(tenantId), tenantId, DEFAULT_VISIBILITY) : DEFAULT_VISIBILITY.byDefault;
  return lastKnown(read, "private");
}
