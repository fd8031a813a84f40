import type * as rest from "../../../../generated/gateway/operations.ts";
import { PERMISSIONS_OF, ROLE_DESCRIPTIONS, ROLES } from "../../../../generated/gateway/permissions.ts";
import type { Permission, RoleDefinition } from "../../../../generated/gateway/types.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../../core/request/cursor.ts";
import { checkIfMatch, etagOf } from "../../../core/request/etag.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { paginate } from "../../../core/request/paging.ts";
import { customGrant, isPredefined } from "../../../core/request/role-grant.ts";
import type { Queue } from "../../../core/util/serial-queue.ts";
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

  async list({ limit, cursor }: rest.RolesListInput, { membership }: Call) {
    const [offset] = cursor === undefined ? [0] : decodeCursor<[number]>(cursor, ["number"]);
    const all = [...ROLES.map(predefined), ...(await this.#options.store.list(membership.tenantId)).map(toView)];
    const { items, nextCursor } = paginate(all.slice(offset), limit, () => encodeCursor([offset + limit]));
    return { status: 200, body: { items, nextCursor } } as const;
  }

  async read({ name }: rest.RolesReadInput, { membership }: Call) {
    if (isPredefined(name)) return { status: 200, headers: { etag: etagOf(PREDEFINED_VERSION) }, body: predefined(name) } as const;
    return versioned(await this.#find(membership.tenantId, name));
  }

  async write({ name, ifMatch, body }: rest.RolesWriteInput, call: Call): Promise<rest.RolesWriteResult> {
    const { store, roleChanges } = this.#options;
    const { tenantId } = call.membership;
    return this.#changing(name, call, async (existing) => {
      if (existing === null && ifMatch !== undefined) throw new GatewayError("VERSION_CONFLICT", "The role no longer exists.");
      checkIfMatch(ifMatch, etagOf(existing?.version ?? 0), "The role");
      requireAll(call.membership, [...body.permissions, ...(existing?.permissions ?? [])]);
      const role = { name, description: body.description, permissions: [...new Set(body.permissions)] };
      await store.write(tenantId, role, existing, call.origin);
      const stored = { ...role, version: (existing?.version ?? 0) + 1 };
      if (existing === null) {
        return { status: 201, headers: { location: `/api/v1/roles/${name}`, etag: etagOf(1) }, body: toView(stored) } as const;
      }
      // The caller may have the role.
      roleChanges.redefine(tenantId, customGrant(name, role.permissions), (close) => call.afterReply(close));
      return versioned(stored);
    });
  }

  async delete({ name, ifMatch }: rest.RolesDeleteInput, call: Call) {
    const { tenantId } = call.membership;
    return this.#changing(name, call, async (role) => {
      if (role === null) throw notFound();
      checkIfMatch(ifMatch, etagOf(role.version), "The role");
      requireAll(call.membership, role.permissions);
      const isUnused = await this.#options.store.delete(tenantId, role, call.origin);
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

  async #find(tenantId: string, name: string): Promise<StoredRole> {
    const role = await this.#options.store.read(tenantId, name);
    if (role === null) throw notFound();
    return role;
  }
}

/** @throws GatewayError FORBIDDEN if the caller lacks one of the permissions */
function requireAll(membership: Membership, permissions: readonly Permission[]): void {
  for (const permission of permissions) requirePermission(membership, permission);
}

function notFound(): GatewayError {
  return new GatewayError("NOT_FOUND", "The role does not exist.");
}

function predefined(name: (typeof ROLES)[number]): RoleDefinition {
  return { name, description: ROLE_DESCRIPTIONS[name], permissions: [...PERMISSIONS_OF[name]], predefined: true };
}

function versioned(role: StoredRole) {
  return { status: 200, headers: { etag: etagOf(role.version) }, body: toView(role) } as const;
}

function toView({ name, description, permissions }: StoredRole): RoleDefinition {
  return { name, description, permissions: [...permissions], predefined: false };
}
