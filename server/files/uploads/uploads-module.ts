import type { Core } from "../../app/core.ts";
import type { Services } from "../../app/modules.ts";
import type { EncryptionKeys } from "../../core/security/encryption-keys.ts";
import { SignedTokens } from "../../core/security/signed-tokens.ts";
import { fileQuotas } from "../../features/settings/values/file-quotas.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { FileLinks, type Signer } from "./file-links.ts";
import { FileSweep } from "./file-sweep.ts";
import { FilesOperations } from "./files-operations.ts";
import { UploadsOperations } from "./resumable-operations.ts";
import { ResumableUploads } from "./resumable-uploads.ts";

/** Parts of the gateway that serve the uploaded files of tenants. */
export interface UploadedFiles {
  readonly operations: { readonly files: FilesOperations; readonly fileLinks: FileLinks; readonly uploads: UploadsOperations };
  /** Removes what has expired. Logs failures. */
  sweepAll(): Promise<void>;
  close(): Promise<void>;
}

export function createUploadedFiles(
  { storage, config, gate, gateways, observer: { warn }, now }: Core,
  { uploads, directory }: SessionParts,
  { members, configStore }: Pick<Services, "members" | "configStore">,
  apiKeys: Services["apiKeys"]["store"],
  encryptionKeys: EncryptionKeys,
): UploadedFiles {
  uploads.quota.limitOf = fileQuotas(configStore, config.maxFileQuota);
  const permissionsOf = async ({ tenantId, userId, keyId }: Signer) => {
    // Opening a tenant creates it, and its folder may have been removed.
    if (!storage.hasRegistry(tenantId)) return [];
    const own = (await members.current(tenantId, userId))?.identity.permissions ?? [];
    if (keyId === null) return own;
    const key = await apiKeys.read(tenantId, keyId);
    if (key === null || (key.expiresAt !== null && key.expiresAt <= now())) return [];
    return own.filter((permission) => key.permissions.includes(permission));
  };
  const fileLinks = new FileLinks({ uploads, tokens: new SignedTokens("file", encryptionKeys, now), gate, permissionsOf });
  const resumable = new ResumableUploads(storage, uploads, now, gateways);
  const sweep = new FileSweep({ storage, uploads, resumable, gate, warn, now });
  gate.addPart({
    name: "files",
    stop: async (tenantId) => void (await Promise.all([sweep.settled(tenantId), uploads.objects.settled(tenantId)])),
    purge: async (tenantId) => void (await uploads.removeTenant(tenantId)),
  });
  return {
    operations: { files: new FilesOperations(uploads, fileLinks), fileLinks, uploads: new UploadsOperations(resumable) },
    sweepAll: async () => sweep.sweepAll(await directory.tenants()),
    close() {
      sweep.close();
      return uploads.objects.close();
    },
  };
}
