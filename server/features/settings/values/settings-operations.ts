import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Call } from "../../../core/request/call.ts";
import { versioned } from "../../../core/request/resource.ts";
import { storeActor } from "../config-caller.ts";
import type { ConfigStore } from "../config-store.ts";
import { patchDocument, patchOperations, readDocument } from "../entry-documents.ts";
import { locate } from "../scopes.ts";
import { requireSetting } from "./known-settings.ts";

/** `/api/v1/settings`: settings of the tenant. */
export class TenantSettingsOperations implements rest.TenantSettingsOperations<Call> {
  readonly #store: ConfigStore;

  constructor(store: ConfigStore) {
    this.#store = store;
  }

  async read(_input: rest.TenantSettingsReadInput, { membership }: Call) {
    const { namespace } = locate({ scope: "tenant" }, membership, "read");
    const { values, version } = await readDocument(await this.#store.existing(membership.tenantId), namespace);
    return versioned(version, { settings: values });
  }

  async update({ body, ...preconditions }: rest.TenantSettingsUpdateInput, { membership }: Call) {
    const { namespace } = locate({ scope: "tenant" }, membership, "write");
    const operations = patchOperations(namespace, body.settings, "/settings", LIMITS.configPatchKeys);
    for (const operation of operations) if (operation.op === "set") requireSetting(membership, operation);
    const { values, version } = await patchDocument(
      await this.#store.tenant(membership.tenantId),
      namespace,
      operations,
      storeActor(membership),
      preconditions,
    );
    return versioned(version, { settings: values });
  }
}
