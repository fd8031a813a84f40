import type * as rest from "../../../generated/gateway/operations.ts";
import type { Credential } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { checkPreconditions, created, found, versioned } from "../../core/request/resource.ts";
import type { RepositoryStore } from "../../repositories/remotes/repository-store.ts";
import { storeActor } from "../settings/config-caller.ts";
import type { CredentialUsers } from "./credential-users.ts";
import type { CredentialRecord, Credentials } from "./credentials.ts";
import type { TenantsRotation } from "./key-rotation.ts";

/** Returns the paths of what uses a credential. */
type UsersOf = (name: string) => string[];

export interface CredentialsOperationsOptions {
  readonly credentials: Credentials;
  readonly users: CredentialUsers;
  readonly repositories: Pick<RepositoryStore, "all">;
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
    const usersOf = await this.#usersIn(membership.tenantId);
    return { status: 200, body: { items: items.map((record) => this.#view(record, usersOf)), nextCursor } } as const;
  }

  async read({ name }: rest.CredentialsReadInput, { membership }: Call) {
    const record = found(await this.#options.credentials.read(membership.tenantId, name), "credential");
    return versioned(record.revision, this.#view(record, await this.#usersIn(membership.tenantId)));
  }

  async write({ name, body, ...preconditions }: rest.CredentialsWriteInput, { membership }: Call) {
    const { value } = body;
    checkValue(value);
    const { record, isNew } = await this.#options.credentials.write(membership.tenantId, name, value, {
      userId: membership.userId,
      actor: storeActor(membership),
      check: (current) => checkPreconditions(preconditions, current?.revision ?? null, "credential"),
    });
    await this.#options.users.changed(membership.tenantId, [name]);
    const view = this.#view(record, await this.#usersIn(membership.tenantId));
    return isNew ? created(`credentials/${name}`, record.revision, view) : versioned(record.revision, view);
  }

  async delete({ name, ...preconditions }: rest.CredentialsDeleteInput, { membership }: Call) {
    await this.#options.credentials.delete(membership.tenantId, name, {
      userId: membership.userId,
      actor: storeActor(membership),
      check: (current) => checkPreconditions(preconditions, found(current, "credential").revision, "credential"),
    });
    await this.#options.users.changed(membership.tenantId, [name]);
    return { status: 204 } as const;
  }

  async rotate({ body }: rest.CredentialsRotateInput, { membership, actor, http }: Call) {
    const { rotation } = this.#options;
    const tenants = body.allTenants ? await rotation.tenantsOf(membership) : [membership.tenantId];
    const { keyId, reencrypted, unreadable } = await rotation.rotate(tenants, actor, http.closed, body.allTenants);
    const examples = unreadable.slice(0, SHOWN_UNREADABLE);
    return { status: 200, body: { keyId, reencrypted, unreadable: unreadable.length, examples } } as const;
  }

  async #usersIn(tenantId: string): Promise<UsersOf> {
    const [usersOf, repositories] = await Promise.all([this.#options.users.pathsIn(tenantId), this.#options.repositories.all(tenantId)]);
    return (name) => [
      ...usersOf(name),
      ...repositories.filter(({ credential }) => credential === name).map(({ id }) => `repositories/${id}`),
    ];
  }

  #view({ name, lastUsedAt, updatedAt, updatedBy }: CredentialRecord, usersOf: UsersOf): Credential {
    const lastUse = lastUsedAt === null ? {} : { lastUsedAt: new Date(lastUsedAt).toISOString() };
    return { name, usedBy: usersOf(name), ...lastUse, updatedAt, updatedBy };
  }
}

/** Checks that the value of a credential fits into an environment variable. @throws GatewayError INVALID_MESSAGE */
export function checkValue(value: string): void {
  if (value.includes("\0")) throw invalidField("/value", "must not contain null characters");
}
