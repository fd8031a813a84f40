import type { Entry } from "#concordance-client";
import type { Device } from "../../../../generated/gateway/types.ts";
import { allRecords, type RecordPlaces } from "../indexed-records.ts";
import { deviceNamespace, devicesNamespace } from "../namespaces.ts";
import type { TenantConfiguration } from "../tenant-configuration.ts";

/** Returns where the devices of a user are stored. */
export function devicePlaces({ tenantId, userId }: { readonly tenantId: string; readonly userId: string }): RecordPlaces {
  return {
    index: devicesNamespace(tenantId, userId),
    namespaceOf: (id) => deviceNamespace(tenantId, userId, id),
    key: "device",
  };
}

/** Only the gateway writes these entries, so the value is valid. */
export function toDevice({ value }: Entry): Device {
  return value as Device;
}

/** Returns all devices of a user with the versions of their entries. @throws GatewayError CONFIG_UNAVAILABLE */
export async function allDevices(tenant: TenantConfiguration, places: RecordPlaces): Promise<{ device: Device; version: number }[]> {
  return (await allRecords(tenant, places)).map((entry) => ({ device: toDevice(entry), version: entry.version }));
}
