import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Device } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Call } from "../../../core/request/call.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { checkPreconditions, created, found, retryOnConflict, versioned } from "../../../core/request/resource.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { storeActor } from "../config-caller.ts";
import type { ConfigStore } from "../config-store.ts";
import { patchDocument, patchOperations, readDocument } from "../entry-documents.ts";
import { listRecords, readRecord, removeRecord, writeRecord } from "../indexed-records.ts";
import { locate } from "../scopes.ts";
import { requireSetting } from "../values/known-settings.ts";
import { devicePlaces, toDevice } from "./device-records.ts";

export interface MeOperationsOptions extends Pick<ModuleContext, "now"> {
  readonly store: ConfigStore;
}

/** `/api/v1/me`: the caller's identity, preferences and devices. */
export class MeOperations implements rest.MeOperations<Call> {
  readonly #options: MeOperationsOptions;

  constructor(options: MeOperationsOptions) {
    this.#options = options;
  }

  async read(_input: rest.MeReadInput, { membership }: Call) {
    return { status: 200, body: membership.identity } as const;
  }

  async readPreferences(_input: rest.MeReadPreferencesInput, { membership }: Call) {
    const { namespace } = locate({ scope: "user" }, membership, "read");
    const { values, version } = await readDocument(await this.#options.store.existing(membership.tenantId), namespace);
    return versioned(version, { preferences: values });
  }

  async updatePreferences({ body, ...preconditions }: rest.MeUpdatePreferencesInput, { membership }: Call) {
    const { namespace } = locate({ scope: "user" }, membership, "write");
    const operations = patchOperations(namespace, body.preferences, "/preferences", LIMITS.configPatchKeys);
    for (const operation of operations) requireSetting(membership, operation);
    const { values, version } = await patchDocument(
      await this.#tenant(membership),
      namespace,
      operations,
      storeActor(membership),
      preconditions,
    );
    return versioned(version, { preferences: values });
  }

  async listDevices({ limit, cursor }: rest.MeListDevicesInput, { membership }: Call): Promise<rest.MeListDevicesResult> {
    locate({ scope: "user" }, membership, "read");
    if (cursor === undefined && !(await this.#options.store.mayHaveEntries()))
      return { status: 200, body: { items: [], nextCursor: null } };
    const { records, nextCursor } = await listRecords(await this.#tenant(membership), devicePlaces(membership), limit, cursor);
    return { status: 200, body: { items: records.map(toDevice), nextCursor } } as const;
  }

  async readDevice({ deviceId }: rest.MeReadDeviceInput, { membership }: Call) {
    locate({ scope: "device", deviceId }, membership, "read");
    const entry = found(await readRecord(await this.#tenant(membership), devicePlaces(membership), deviceId), "device");
    return versioned(entry.version, toDevice(entry));
  }

  async writeDevice({ deviceId, body, ...preconditions }: rest.MeWriteDeviceInput, { membership }: Call) {
    locate({ scope: "device", deviceId }, membership, "write");
    const { name, platform, pushToken, capabilities } = body;
    const tenant = await this.#tenant(membership);
    const places = devicePlaces(membership);
    const device: Device = {
      id: deviceId,
      name,
      ...omitUndefined({ platform, pushToken, capabilities, pairedDeviceId: membership.pairedDeviceId }),
      updatedAt: new Date(this.#options.now()).toISOString(),
    };
    return retryOnConflict(async () => {
      const before = await readRecord(tenant, places, deviceId);
      checkPreconditions(preconditions, before?.version ?? null, "device");
      const version = await writeRecord(tenant, places, deviceId, device, before?.version ?? 0, storeActor(membership));
      return before === null ? created(`me/devices/${encodeURIComponent(deviceId)}`, version, device) : versioned(version, device);
    });
  }

  async deleteDevice({ deviceId, ...preconditions }: rest.MeDeleteDeviceInput, { membership }: Call) {
    locate({ scope: "device", deviceId }, membership, "write");
    const tenant = await this.#tenant(membership);
    const places = devicePlaces(membership);
    await retryOnConflict(async () => {
      const { version } = found(await readRecord(tenant, places, deviceId), "device");
      checkPreconditions(preconditions, version, "device");
      await removeRecord(tenant, places, deviceId, version, storeActor(membership));
    });
    return { status: 204 } as const;
  }

  #tenant({ tenantId }: Membership) {
    return this.#options.store.tenant(tenantId);
  }
}
