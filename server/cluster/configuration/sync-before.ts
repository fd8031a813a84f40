import type { Gateways } from "../../core/util/gateways.ts";
import { inTime } from "../../features/settings/config-errors.ts";

/** Permissions and ACP methods for resources that are kept in the configuration store. */
const OF_CONFIGURATION = /^(config|project|skill|credential)[:/]/;

/**
 * Syncs before a request. A request for configuration waits for the database only as long as for the store.
 *
 * @param subject the permission that a REST request needs, or the method of an ACP request
 * @throws GatewayError CONFIG_UNAVAILABLE; the errors of `Gateways.sync`
 */
export function syncBefore(subject: string | null, gateways: Pick<Gateways, "sync">): Promise<void> {
  return OF_CONFIGURATION.test(subject ?? "") ? inTime(gateways.sync()) : gateways.sync();
}
