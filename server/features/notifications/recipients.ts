import type { Permission } from "../../../generated/gateway/types.ts";
import { grantOf, type MemberDirectory } from "../../identity/people/members/member-directory.ts";

/**
 * Returns who is notified: the first of some users who is still a member and has a permission, otherwise the owners of the tenant.
 *
 * @param users IDs, the one who is most concerned first
 */
export async function recipientsOf(
  members: Pick<MemberDirectory, "read" | "list">,
  tenantId: string,
  users: readonly string[],
  permission: Permission,
): Promise<readonly string[]> {
  for (const userId of users) {
    const row = await members.read(tenantId, userId);
    if (row !== undefined && row.removed === 0 && grantOf(row).permissions.has(permission)) return [userId];
  }
  return (await members.list(tenantId)).filter(({ role }) => role === "owner").map(({ user_id: userId }) => userId);
}
