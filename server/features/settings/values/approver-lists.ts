import type { ApproverList } from "../../../sessions/approvers.ts";
import type { ConfigStore } from "../config-store.ts";
import { APPROVERS, readSetting } from "../known-settings.ts";
import { lastKnown } from "./last-known.ts";

/**
 * Returns a function that reads who approves in a tenant; null for everybody. While the store is unavailable, the list that was read last
 * applies. If there is none, the function throws, so that a failure lifts no restriction.
 */
export function approverLists(store: Pick<ConfigStore, "tenant" | "mayHaveEntries">) {
  return lastKnown<ApproverList | null>(async (tenantId) =>
    (await store.mayHaveEntries()) ? readSetting(await store.tenant(tenantId), tenantId, APPROVERS) : APPROVERS.byDefault,
  );
}
