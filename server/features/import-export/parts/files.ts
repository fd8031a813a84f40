import { stat } from "node:fs/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ArchivedFile } from "../../../../generated/gateway/types.ts";
import { canonicalId, requirePermission } from "../../../core/request/authorize.ts";
import { fileReader } from "../../../files/uploads/file-privacy.ts";
import { MissingObjectError } from "../../../files/uploads/objects/objects.ts";
import { derivedId } from "../derived-id.ts";
import { TransferError } from "../transfer-error.ts";
import { type ArchivePart, extractor, timeIn } from "./archive-part.ts";

export const files: ArchivePart<"files"> = {
  name: "files",
  keyOf: ({ id }) => canonicalId(id),

  async export({ uploads, tenantId, limits, call, tally }) {
    const found = await uploads.list(tenantId, Number.MAX_SAFE_INTEGER, limits.archiveItems + 1);
    const items: ArchivedFile[] = [];
    const added = new Map<string, boolean>();
    for (const { file } of found.reverse()) {
      const { id, name, mimeType, hash, createdBy, createdAt } = file;
      const entry = entryName(hash);
      const add = (path: string) => call("addFile", entry, path);
      if (!added.has(hash)) added.set(hash, await uploads.withLocalFile(tenantId, file, add).catch(falseIfMissing));
      if (added.get(hash)) items.push({ id, name, mimeType, hash, createdBy, createdAt });
      else tally.fail("files", { entry }, `The content of the file "${name}" is missing.`);
    }
    return items;
  },

  async importer(context) {
    const { uploads, tenantId, membership, by, authorOf, knownEntries } = context;
    const extract = extractor(context);
    const { quotaBytes, totalBytes } = await uploads.usage(tenantId);
    let room = quotaBytes - totalBytes;
    return async ({ id: given, name, mimeType, hash, createdBy, createdAt }) => {
      knownEntries.push(entryName(hash));
      requirePermission(membership, "file:write");
      let id = canonicalId(given);
      // A deleted file keeps its ID for some days.
      while ((await uploads.rows(tenantId, ["id = ?", id], 1)).length > 0) {
        if ((await uploads.find(tenantId, id, fileReader(membership)))?.hash === hash) return null;
        id = derivedId(id);
      }
      const path = await extract(entryName(hash), { hash, maxBytes: LIMITS.uploadBytes });
      const { size } = await stat(path);
      if (size > room) throw new TransferError(`The file "${name}" exceeds the tenant's quota of ${quotaBytes} bytes.`);
      room -= size;
      const file = { id, name, mimeType, createdBy: authorOf(createdBy), createdAt: timeIn(createdAt, context) };
      return () => uploads.store(tenantId, by.origin, { path }, file);
    };
  },
};

function entryName(hash: string): string {
  return `files/${hash}`;
}

function falseIfMissing(error: unknown): false {
  if (error instanceof MissingObjectError) return false;
  throw error;
}
