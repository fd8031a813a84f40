import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MembershipIndex } from "../../../core/platform/membership-index.ts";
import { hasJoinedAsOperator, isOperator } from "../../../core/platform/operator-store.ts";
import { platformEvent } from "../../../core/platform/platform-entry.ts";
import { BY_GATEWAY } from "../../../core/storage/journal-entry.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import { type ClaimAnswers, type Grounds, placeholderAddress } from "../../provider/protocol.ts";
import type { MemberDirectory } from "./member-directory.ts";
import { listUnvouched, type MemberRow, releaseEmail, verifiedEmailOf } from "./member-store.ts";

export interface AddressClaimsOptions extends Pick<ModuleContext, "storage" | "platform" | "modules" | "logger" | "now"> {
  readonly members: Pick<MemberDirectory, "read" | "storeEmail" | "markUnverified">;
  readonly sessions: Pick<SessionDirectory, "storedTenants">;
  /** See `Invitations.addressOf`. */
  readonly invitedAddress: (token: string) => Promise<string | null>;
  /** See `Invitations.invitingTenant`. */
  readonly invitingTenant: (email: string, grounds: Grounds, roles: ReadonlyMap<string, string>) => Promise<string | null>;
  readonly index: Pick<MembershipIndex, "storedTenantsOf">;
  /** Deletes the API keys of a member, and closes what is open by them. */
  readonly deleteKeysOf: (tenantId: string, userId: string) => Promise<void>;
}

/** Returns the responses to the identity process about built-in accounts that have not confirmed their address. */
export function claimAnswers(options: AddressClaimsOptions): ClaimAnswers {
  const { storage, platform, modules, members, sessions, logger, now } = options;

  /** Returns the current and former memberships of a person, by tenant. */
  const rowsOf = async (userId: string): Promise<Map<string, MemberRow>> => {
    const rows = new Map<string, MemberRow>();
    for (const tenantId of await options.index.storedTenantsOf(userId)) {
      const row = await members.read(tenantId, userId);
      if (row !== undefined) rows.set(tenantId, row);
    }
    return rows;
  };

  /** Earlier versions have stored every typed address as verified. */
  const review = async (tenantId: string, unconfirmed: ReadonlySet<string>): Promise<void> => {
    for (const userId of await listUnvouched(storage, tenantId)) {
      if (!unconfirmed.has(userId) || (await hasJoinedAsOperator(platform, userId, tenantId))) continue;
      await members.markUnverified(tenantId, userId);
    }
  };

  return {
    async confirmed({ userId, email }) {
      for (const [tenantId, row] of await rowsOf(userId)) {
        if (row.email?.toLowerCase() === email) await members.storeEmail(tenantId, userId, email);
      }
      return true;
    },

    async unconfirmed({ userIds }) {
      const unconfirmed = new Set(userIds);
      for (const tenantId of await sessions.storedTenants()) {
        await review(tenantId, unconfirmed).catch((error: unknown) => logger.warn({ tenantId, error }, "reviewing addresses failed"));
      }
      return true;
    },

    "invited-address": ({ invitation }) => options.invitedAddress(invitation),

    // The inviter sees the link, so an invitation must lock out nobody whom the inviter could not remove.
    async "take-address"({ userId, email, ...grounds }) {
      const rows = [...(await rowsOf(userId))];
      if (rows.some(([, row]) => verifiedEmailOf(row)?.toLowerCase() === email)) return false;
      const roles = new Map(rows.flatMap(([tenantId, { removed, role }]) => (removed === 0 ? [[tenantId, role] as const] : [])));
      const inviting = await options.invitingTenant(email, grounds, roles);
      if (inviting === null || [...roles.keys()].some((tenantId) => tenantId !== inviting)) return false;
      if (await isOperator(platform, userId)) return false;
      const release = { type: "account.address_released", subject: `accounts/${userId}`, data: {} } as const;
      await platform.transact([platformEvent(BY_GATEWAY, release, now())]);
      await storage.transact({ kind: "registry", tenantId: inviting }, [releaseEmail(userId, placeholderAddress(userId))]);
      return true;
    },

    async disown({ userId }) {
      const rows = [...(await rowsOf(userId))];
      const claimed = rows.filter(([, row]) => row.removed === 0 && row.email_unverified === 1);
      for (const [tenantId] of claimed) {
        await options.deleteKeysOf(tenantId, userId);
        for (const module of modules) {
          await storage.transact({ kind: "registry", tenantId }, (await module.onMemberErasure?.(tenantId, userId)) ?? []);
        }
      }
      return claimed.length > 0 || rows.every(([, row]) => verifiedEmailOf(row) === null);
    },
  };
}
