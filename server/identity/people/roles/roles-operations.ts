import type * as rest from "../../../../generated/gateway/operations.ts";
import { PERMISSIONS_OF, ROLE_DESCRIPTIONS, ROLES } from "../../../../generated/gateway/permissions.ts";
import type { Permission, RoleDefinition } from "../../../../generated/gateway/types.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { pageByKey } from "../../../core/request/paging.ts";
import { checkPreconditions, created, found, versioned } from "../../../core/request/resource.ts";
import { customGrant, isPredefined } from "../../../core/request/role-grant.ts";
import type { Queue } from "../../../core/util/queues.ts";
import type { RoleChanges } from "../members/role-changes.ts";
import type { RoleStore, StoredRole } from "./role-store.ts";

export interface RolesOptions {
  store: RoleStore;
  roleChanges: Pick<RoleChanges, "redefine">;
  /** Runs changes of the members and roles of a tenant one after the other. */
  changes: Queue;
}

/** Predefined roles never change. */
const PREDEFINED_VERSION = 1;

/** REST endpoints of roles. */
export class RolesOperations implements rest.RolesOperations<Call> {
  readonly #options: RolesOptions;

  constructor(options: RolesOptions) {
    this.#options = options;
  }

  async list(page: rest.RolesListInput, { membership }: Call) {
    const all = [...ROLES.map(predefined), ...(await this.#options.store.list(membership.tenantId)).map(toView)];
    // Predefined roles come first, in the order of the spec.
    const keyOf = ({ name }: RoleDefinition) => (isPredefined(name) ? `0${ROLES.indexOf(name)}` : `1${name}`);
    return { status: 200, body: pageByKey(page, all, keyOf) } as const;
  }

  async read({ name }: rest.RolesReadInput, { membership }: Call) {
    if (isPredefined(name)) return versioned(PREDEFINED_VERSION, predefined(name));
    const role = found(await this.#options.store.read(membership.tenantId, name), "role");
    return versioned(role.version, toView(role));
  }

  async write({ name, body, ...preconditions }: rest.RolesWriteInput, call: Call): Promise<rest.RolesWriteResult> {
    const { store, roleChanges } = this.#options;
    const { tenantId } = call.membership;
    if (isPredefined(name)) checkPreconditions(preconditions, PREDEFINED_VERSION, "role");
    return this.#changing(name, call, async (existing) => {
      checkPreconditions(preconditions, existing?.version ?? null, "role");
      requireAll(call.membership, [...body.permissions, ...(existing?.permissions ?? [])]);
      const role = { name, description: body.description, permissions: [...new Set(body.permissions)] };
      await store.write(tenantId, role, existing, call.actor);
      const stored = { ...role, version: (existing?.version ?? 0) + 1 };
      if (existing === null) return created(`roles/${name}`, stored.version, toView(stored));
      // The caller may have the role.
      roleChanges.redefine(tenantId, customGrant(name, role.permissions), (close) => call.afterReply(close));
      return versioned(stored.version, toView(stored));
    });
  }

  async delete({ name, ...preconditions }: rest.RolesDeleteInput, call: Call) {
    const { tenantId } = call.membership;
    return this.#changing(name, call, async (existing) => {
      const role = found(existing, "role");
      checkPreconditions(preconditions, role.version, "role");
      requireAll(call.membership, role.permissions);
      const isUnused = await this.#options.store.delete(tenantId, role, call.actor);
      if (!isUnused) throw new GatewayError("CONFLICT", `Members have the role "${name}". Give them another role first.`);
      return { status: 204 } as const;
    });
  }

  /** Runs a change of a custom role after all earlier changes of roles and members. */
  #changing<Result>(name: string, { membership }: Call, change: (existing: StoredRole | null) => Promise<Result>): Promise<Result> {
    const { store, changes } = this.#options;
    if (isPredefined(name)) throw new GatewayError("CONFLICT", `The role "${name}" is predefined and cannot be changed.`);
    return changes.run(membership.tenantId, async () => change(await store.read(membership.tenantId, name)));
  }
}

/** @throws GatewayError FORBIDDEN if the caller lacks one of the permissions */
function requireAll(membership: Membership, permissions: readonly Permission[]): void {
  for (const permission of permissions) requirePermission(membership, permission);
}

function predefined(name: (typeof ROLES)[number]): RoleDefinition {
  return { name, description: ROLE_DESCRIPTIONS[name], permissions: [...PERMISSIONS_OF[name]], predefined: true };
}

function toView({ name, description, permissions }: StoredRole): RoleDefinition {
  return { name, description, permissions: [...permissions], predefined: false };
}
