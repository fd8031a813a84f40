import type * as rest from "../../../generated/gateway/operations.ts";
import type { Credential } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { checkIfMatch } from "../../core/request/etag.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { actorOf } from "../settings/actor.ts";
import type { CredentialRecord, Credentials } from "./credentials.ts";
import type { TenantsRotation } from "./tenants-rotation.ts";

export interface CredentialsOperationsOptions {
  readonly credentials: Credentials;
  /** Returns the paths of what uses a credential. */
  readonly usersOf: (name: string) => string[];
  readonly rotation: TenantsRotation;
}

/** Number of unreadable secrets that a response names. */
const SHOWN_UNREADABLE = 100;

/** `/api/v1/credentials` */
export class CredentialsOperations implements rest.CredentialsOperations<Call> {
  readonly #options: CredentialsOperationsOptions;

  constructor(options: CredentialsOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor }: rest.CredentialsListInput, { membership }: Call) {
    const { items, nextCursor } = await this.#options.credentials.list(membership.tenantId, limit, cursor);
    return { status: 200, body: { items: items.map((record) => this.#view(record)), nextCursor } } as const;
  }

  async read({ name }: rest.CredentialsReadInput, { membership }: Call) {
    const record = await this.#options.credentials.read(membership.tenantId, name);
    if (record === null) throw noCredential();
    return { status: 200, headers: { etag: etagOf(record) }, body: this.#view(record) } as const;
  }

  async write({ name, body, ifMatch, ifNoneMatch }: rest.CredentialsWriteInput, { membership }: Call) {
    const { value } = body;
    if (value.includes("\0")) throw invalidField("/value", "must not contain null characters");
    const { record, isNew } = await this.#options.credentials.write(membership.tenantId, name, value, {
      userId: membership.userId,
      actor: actorOf(membership),
      check: (current) => {
        if (current === null && ifMatch !== undefined) throw new GatewayError("VERSION_CONFLICT", "The credential no longer exists.");
        if (current !== null && ifNoneMatch?.trim() === "*") {
          throw new GatewayError("PRECONDITION_FAILED", "The credential exists already.");
        }
        if (current !== null) checkIfMatch(ifMatch, etagOf(current), "The credential");
      },
    });
    const headers = { etag: etagOf(record) };
    if (!isNew) return { status: 200, headers, body: this.#view(record) } as const;
    return { status: 201, headers: { ...headers, location: `/api/v1/credentials/${name}` }, body: this.#view(record) } as const;
  }

  async delete({ name, ifMatch }: rest.CredentialsDeleteInput, { membership }: Call) {
    await this.#options.credentials.delete(membership.tenantId, name, {
      userId: membership.userId,
      actor: actorOf(membership),
      check: (current) => {
        if (current === null) throw noCredential();
        checkIfMatch(ifMatch, etagOf(current), "The credential");
      },
    });
    return { status: 204 } as const;
  }

  async rotate({ body }: rest.CredentialsRotateInput, { membership, origin, http }: Call) {
    const { rotation } = this.#options;
    const tenants = body.allTenants ? await rotation.tenantsOf(membership) : [membership.tenantId];
    const { keyId, reencrypted, unreadable } = await rotation.rotate(tenants, origin, http.closed);
    const examples = unreadable.slice(0, SHOWN_UNREADABLE);
    return { status: 200, body: { keyId, reencrypted, unreadable: unreadable.length, examples } } as const;
  }

  #view({ name, lastUsedAt, updatedAt, updatedBy }: CredentialRecord): Credential {
    const lastUse = lastUsedAt === null ? {} : { lastUsedAt: new Date(lastUsedAt).toISOString() };
    return { name, usedBy: this.#options.usersOf(name), ...lastUse, updatedAt, updatedBy };
  }
}

function etagOf({ revision }: CredentialRecord): string {
  return `"${revision}"`;
}

function noCredential(): GatewayError {
  return new GatewayError("NOT_FOUND", "The credential does not exist.");
}
