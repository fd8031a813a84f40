import type { MessageModel } from "@diminuendo/typespec-protocol/model";

/** Returns all permissions that a message or an endpoint requires. */
export function neededPermissions({
  permission,
  furtherPermissions = [],
}: Pick<MessageModel, "permission" | "furtherPermissions">): string[] {
  return permission === null ? [] : [permission, ...furtherPermissions];
}
