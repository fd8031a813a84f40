import type { ExportExtent, UploadedFile } from "../../../generated/gateway/types.ts";
import { requirePermission, requireRecentSignIn } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { CredentialAccess, type Membership } from "../../core/request/membership.ts";
import { type FileReader, fileReader, TENANT_PARTS } from "../../files/uploads/file-privacy.ts";
import type { TransferServices } from "./transfer-services.ts";
import type { Requester } from "./transfer-store.ts";

/** Checks that a caller may read everything that an export contains. @throws GatewayError FORBIDDEN */
export function requireExporting(membership: Membership, what: ExportExtent): void {
  requirePermission(membership, "session:read");
  if (what !== "tenant") return;
  for (const permission of TENANT_PARTS) requirePermission(membership, permission, "The archive of a tenant contains all of its data. ");
}

/** Describes the files that a caller can import. Their own upload needs no permission to read sessions. */
export function importReader(membership: Membership): FileReader {
  const reader = fileReader(membership);
  return reader.upTo === "none" ? { ...reader, upTo: "sessions" } : reader;
}

/** Checks that a caller may import a file. @throws GatewayError FORBIDDEN */
export function requireImporting(membership: Membership, { createdBy }: UploadedFile): void {
  requirePermission(membership, "session:create");
  if (createdBy !== membership.userId) requirePermission(membership, "file:read", "The file belongs to another user. ");
}

/** Returns the caller of a request, as its job remembers them. */
export function requesterOf({ membership, actor }: Call, now: number): Requester {
  const { userId, key } = membership;
  const limited = key === null ? null : { id: key.id, permissions: [...key.permissions] };
  return { userId, key: limited, hasRecentSignIn: hasRecentSignIn(membership, now), origin: actor };
}

/**
 * Returns the access of a job: the current role of its caller, limited to the permissions that the API key of the request had and still has.
 *
 * @throws GatewayError FORBIDDEN
 */
export async function accessOf(
  { members, apiKeys }: Pick<TransferServices, "members" | "apiKeys">,
  tenantId: string,
  { userId, key }: Requester,
): Promise<Membership> {
  const member = await members.current(tenantId, userId);
  if (member === null) throw new GatewayError("FORBIDDEN", "The user who requested it is no longer a member.");
  if (key === null) return member;
  const current = await apiKeys.accessOf({ tenantId, userId, keyId: key.id });
  if (current === null) throw new GatewayError("FORBIDDEN", "The API key that requested it was deleted or has expired.");
  const permissions = new Set(key.permissions.filter((permission) => current.membership.may(permission)));
  return new CredentialAccess(member, { key: { id: key.id, version: 0, permissions } });
}

function hasRecentSignIn(membership: Membership, now: number): boolean {
  try {
    requireRecentSignIn(membership, now);
    return true;
  } catch (error) {
    if (error instanceof GatewayError) return false;
    throw error;
  }
}
