import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { SessionValueSet } from "../../../../generated/gateway/types.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";
import { versioned } from "../../../core/request/resource.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import { storeActor } from "../config-caller.ts";
import type { ConfigStore } from "../config-store.ts";
import { type EntryDocument, patchDocument, patchOperations, readDocument } from "../entry-documents.ts";
import { sessionNamespace } from "../namespaces.ts";
import { isOwnKey } from "../scopes.ts";

/** `/api/v1/sessions/{sessionId}/values`: the values that the agent of a session reads. */
export class SessionValuesOperations implements rest.SessionValuesOperations<SessionCall> {
  readonly #store: ConfigStore;

  constructor(store: ConfigStore) {
    this.#store = store;
  }

  async read(_input: rest.SessionValuesReadInput, { membership: { tenantId }, session }: SessionCall) {
    const document = await readDocument(await this.#store.existing(tenantId), sessionNamespace(tenantId, session.record.id));
    return versioned(document.version, withoutOwnKeys(document));
  }

  async update({ body, ...preconditions }: rest.SessionValuesUpdateInput, { membership, session }: SessionCall) {
    const namespace = sessionNamespace(membership.tenantId, session.record.id);
    const operations = patchOperations(namespace, body.values, "/values", LIMITS.configPatchKeys);
    const own = operations.find(({ key }) => isOwnKey("session", key));
    if (own !== undefined) throw invalidField(`/values/${own.key}`, "is reserved for the skills of the session");
    const tenant = await this.#store.tenant(membership.tenantId);
    const document = await patchDocument(tenant, namespace, operations, storeActor(membership), preconditions);
    return versioned(document.version, withoutOwnKeys(document));
  }
}

function withoutOwnKeys({ values }: EntryDocument): SessionValueSet {
  return { values: Object.fromEntries(Object.entries(values).filter(([key]) => !isOwnKey("session", key))) };
}
