import type { Permission } from "../../../generated/gateway/types.ts";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { SignedTokens } from "../../core/security/signed-tokens.ts";
import { FileLinks, type Signer } from "./file-links.ts";
import { AUDITED_FILE_NAME } from "./file-rows.ts";
import { FileSweep } from "./file-sweep.ts";
import { FilesOperations } from "./files-operations.ts";
import { ResumableUploads } from "./resumable-uploads.ts";
import { Uploads, type UploadsOptions } from "./uploads.ts";
import { UploadsOperations } from "./uploads-operations.ts";

/** Calls to modules of higher layers. */
export interface UploadsHooks extends Pick<UploadsOptions, "quotaOf"> {
  /** Returns the current permissions of the member or API key that has signed a link. */
  readonly permissionsOf: (signer: Signer) => Promise<readonly Permission[]>;
}

interface Needs {
  readonly hooks: UploadsHooks;
}

/** Stores the files that members upload, and serves links to them. */
export function uploadsModule(context: ModuleContext, { hooks }: Needs) {
  const { storage, config, gate, gateways, encryptionKeys, logger, now } = context;
  const { quotaOf, permissionsOf } = hooks;
  const uploads = new Uploads({ storage, bucket: config.bucket, gate, gateways, quotaOf, logger, now });
  const fileLinks = new FileLinks({ uploads, tokens: new SignedTokens("file", encryptionKeys, now), gate, gateways, permissionsOf });
  const resumable = new ResumableUploads(storage, uploads, now, gateways);
  const sweep = new FileSweep({ ...context, uploads, resumable });
  return {
    uploads,
    operations: { files: new FilesOperations(uploads, fileLinks), fileLinks, uploads: new UploadsOperations(resumable) },
    auditNames: [{ prefix: "files/", table: "files", id: "id", name: AUDITED_FILE_NAME }],
    purge: { name: "files", run: async (tenantId) => void (await uploads.removeTenant(tenantId)) },
    dependencies: () => (config.bucket === null ? [] : [{ name: "object store", required: false, check: () => uploads.objects.check() }]),
    sweep: (tenantIds) => sweep.sweepAll(tenantIds),
    start: () => uploads.removeIncoming(),
    closeTenant: async (tenantId) => void (await Promise.all([sweep.settled(tenantId), uploads.objects.settled(tenantId)])),
    close() {
      sweep.close();
      return uploads.objects.close();
    },
  } satisfies Module & { uploads: Uploads };
}
