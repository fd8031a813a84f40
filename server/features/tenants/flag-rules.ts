import { createHash } from "node:crypto";
import type { Flag } from "../../../generated/gateway/types.ts";
import { invalidField } from "../../core/request/gateway-error.ts";

/** Whether a flag is on for a tenant. Each tenant has a fixed place for each flag, so raising the percentage switches it off for none. */
export function isOn({ name, percentage, onFor, offFor }: Flag, tenantId: string): boolean {
  if (onFor?.includes(tenantId)) return true;
  if (offFor?.includes(tenantId)) return false;
  const place = createHash("sha256").update(`${name}/${tenantId}`).digest().readUInt32BE(0) / 2 ** 32;
  return place < percentage / 100;
}

/** Returns the names of the flags that are on for a tenant. */
export function enabledFlags(flags: readonly Flag[], tenantId: string): string[] {
  return flags.filter((flag) => isOn(flag, tenantId)).map(({ name }) => name);
}

/**
 * Returns flags as they are stored: ordered by name, without repeated tenants and unknown fields.
 *
 * @throws GatewayError INVALID_MESSAGE if two have the same name, or one is both on and off for a tenant
 */
export function normalizeFlags(flags: readonly Flag[]): Flag[] {
  const normalized = flags.map(({ name, percentage, description = "", onFor = [], offFor = [] }, index): Flag => {
    if (flags.findIndex((other) => other.name === name) < index) throw invalidField(`/flags/${index}/name`, "must not be repeated");
    const on = new Set(onFor);
    const both = offFor.findIndex((tenantId) => on.has(tenantId));
    if (both >= 0) throw invalidField(`/flags/${index}/offFor/${both}`, "must not be in onFor, too");
    return {
      name,
      percentage,
      ...(description === "" ? {} : { description }),
      ...(onFor.length === 0 ? {} : { onFor: [...on] }),
      ...(offFor.length === 0 ? {} : { offFor: [...new Set(offFor)] }),
    };
  });
  return normalized.sort((left, right) => (left.name < right.name ? -1 : 1));
}
