import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Device } from "../../../../generated/gateway/types.ts";
import type { Call } from "../../../core/request/call.ts";
import { checkIfMatch, etagOf, isConditional } from "../../../core/request/etag.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { actorOf } from "../actor.ts";
import type { ConfigStore } from "../config-store.ts";
import { patchDocument, patchOperations, readDocument } from "../entry-documents.ts";
import { listRecords, readRecord, removeRecord, writeRecord } from "../indexed-records.ts";
import { locate } from "../scopes.ts";
import { deviceOf, devicePlaces } from "./device-records.ts";

export interface MeOperationsOptions {
  readonly store: ConfigStore;
  /** Unix milliseconds. */
  readonly now: () => number;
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
    const { values, etag } = await readDocument(await this.#tenant(membership), namespace);
    return { status: 200, headers: { etag }, body: { preferences: values } } as const;
  }

  async updatePreferences({ body, ifMatch }: rest.MeUpdatePreferencesInput, { membership }: Call) {
    const { namespace } = locate({ scope: "user" }, membership, "write");
    const operations = patchOperations(namespace, body.preferences, "/preferences", LIMITS.configPatchKeys);
    const isExpected = (current: { etag: string }) => checkIfMatch(ifMatch, current.etag, "The preferences");
    const { values, etag } = await patchDocument(
      await this.#tenant(membership),
      namespace,
      operations,
      actorOf(membership),
      isConditional(ifMatch) ? isExpected : undefined,
    );
    return { status: 200, headers: { etag }, body: { preferences: values } } as const;
  }

  async listDevices({ limit, cursor }: rest.MeListDevicesInput, { membership }: Call) {
    locate({ scope: "user" }, membership, "read");
    const { records, nextCursor } = await listRecords(await this.#tenant(membership), devicePlaces(membership), limit, cursor);
    return { status: 200, body: { items: records.map(deviceOf), nextCursor } } as const;
  }

  async readDevice({ deviceId }: rest.MeReadDeviceInput, { membership }: Call) {
    locate({ scope: "device", deviceId }, membership, "read");
    const entry = await readRecord(await this.#tenant(membership), devicePlaces(membership), deviceId);
    if (entry === null) throw noDevice();
    return { status: 200, headers: { etag: etagOf(entry.version) }, body: deviceOf(entry) } as const;
  }

  async writeDevice({ deviceId, body, ifMatch, ifNoneMatch }: rest.MeWriteDeviceInput, { membership }: Call) {
    locate({ scope: "device", deviceId }, membership, "write");
    const { name, platform, pushToken, capabilities } = body;
    const tenant = await this.#tenant(membership);
    const places = devicePlaces(membership);
    const before = await readRecord(tenant, places, deviceId);
    if (before === null && ifMatch !== undefined) throw new GatewayError("VERSION_CONFLICT", "The device no longer exists.");
    checkIfMatch(ifMatch, etagOf(before?.version ?? 0), "The device");
    const device: Device = {
      id: deviceId,
      name,
      ...(platform === undefined ? {} : { platform }),
      ...(pushToken === undefined ? {} : { pushToken }),
      ...(capabilities === undefined ? {} : { capabilities }),
      updatedAt: new Date(this.#options.now()).toISOString(),
    };
    // With `If-None-Match: *` nobody else may create the device first.
    const isFirst = before === null && ifNoneMatch !== undefined;
    const cas = isFirst ? 0 : ifMatch === undefined ? undefined : before?.version;
    const etag = etagOf(await writeRecord(tenant, places, deviceId, device, cas, actorOf(membership)));
    if (before !== null) return { status: 200, headers: { etag }, body: device } as const;
    return { status: 201, headers: { location: `/api/v1/me/devices/${encodeURIComponent(deviceId)}`, etag }, body: device } as const;
  }

  async deleteDevice({ deviceId, ifMatch }: rest.MeDeleteDeviceInput, { membership }: Call) {
    locate({ scope: "device", deviceId }, membership, "write");
    const tenant = await this.#tenant(membership);
    const places = devicePlaces(membership);
    const entry = await readRecord(tenant, places, deviceId);
    if (entry === null) throw noDevice();
    checkIfMatch(ifMatch, etagOf(entry.version), "The device");
    await removeRecord(tenant, places, deviceId, isConditional(ifMatch) ? entry.version : undefined, actorOf(membership));
    return { status: 204 } as const;
  }

  #tenant({ tenantId }: Membership) {
    return this.#options.store.tenant(tenantId);
  }
}

function noDevice(): GatewayError {
  return new GatewayError("NOT_FOUND", "The device does not exist.");
}
