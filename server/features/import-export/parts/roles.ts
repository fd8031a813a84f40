import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { isPredefined } from "../../../core/request/role-grant.ts";
import { TransferError } from "../transfer-error.ts";
import type { ArchivePart } from "./archive-part.ts";

export const roles: ArchivePart<"roles"> = {
  name: "roles",
  keyOf: ({ name }) => name,

  async export(context) {
    const own = await context.roles.list(context.tenantId);
    return own.map(({ name, description, permissions }) => ({ name, description, permissions: [...permissions] }));
  },

  async importer({ roles: store, tenantId, membership, by }) {
    let count = (await store.list(tenantId)).length;
    return async ({ name, description = "", permissions: given }, { warn }) => {
      requirePermission(membership, "member:write");
      if (isPredefined(name)) throw new TransferError(`The role "${name}" is predefined and cannot be changed.`);
      const permissions = [...new Set(given)];
      const present = await store.read(tenantId, name);
      if (present !== null) {
        const differs = present.permissions.toSorted().join() !== permissions.toSorted().join();
        if (differs) warn(`The role "${name}" has other permissions here, which stay.`);
        return null;
      }
      if (!by.hasRecentSignIn)
        throw new TransferError("Roles require a recent sign-in, and no API key. Sign in, and import the file again.");
      for (const permission of permissions) requirePermission(membership, permission);
      if (++count > LIMITS.ownRoles) throw new TransferError(`The tenant has ${LIMITS.ownRoles} custom roles already.`);
      return () => store.write(tenantId, { name, description, permissions }, null, by.origin);
    };
  },
};
