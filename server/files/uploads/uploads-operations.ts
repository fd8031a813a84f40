import type * as rest from "../../../generated/gateway/operations.ts";
import type { ResumableUpload } from "../../../generated/gateway/types.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { listed, pageNewestFirst } from "../../core/request/paging.ts";
import type { ResumableUploads } from "./resumable-uploads.ts";
import { checkContentType, checkVersion, readMetadata, UPLOADS_PATH } from "./tus-protocol.ts";

/** REST operations of `/api/v1/uploads`: the core of the tus protocol, with creation, expiration and termination. */
export class UploadsOperations implements rest.UploadsOperations<Call> {
  readonly #uploads: ResumableUploads;

  constructor(uploads: ResumableUploads) {
    this.#uploads = uploads;
  }

  async list({ all, ...page }: rest.UploadsListInput, call: Call) {
    if (all) requirePermission(call.membership, "file:manage", "The list has the uploads of other users. ");
    return listed(await pageNewestFirst(page, (before, limit) => this.#uploads.list(call, all, before, limit)), ({ upload }) => upload);
  }

  async create({ tusResumable, uploadLength, uploadMetadata }: rest.UploadsCreateInput, call: Call) {
    checkVersion(tusResumable);
    return created(await this.#uploads.create(call, uploadLength, readMetadata(uploadMetadata), (one) => call.storeResponse(created(one))));
  }

  async read({ uploadId, tusResumable }: rest.UploadsReadInput, call: Call) {
    checkVersion(tusResumable);
    const { upload, metadata } = await this.#uploads.read(call, uploadId);
    const headers = {
      ...progressHeaders(upload),
      "upload-length": String(upload.size),
      ...(metadata !== "" && { "upload-metadata": metadata }),
    };
    return { status: 200, headers, body: upload } as const;
  }

  async append({ uploadId, tusResumable, uploadOffset, body }: rest.UploadsAppendInput, call: Call) {
    checkVersion(tusResumable);
    // Only the owner may interrupt a running request.
    await this.#uploads.read(call, uploadId);
    checkContentType(body.contentType);
    return { status: 204, headers: progressHeaders(await this.#uploads.append(call, uploadId, uploadOffset, body.bytes)) } as const;
  }

  async delete({ uploadId, tusResumable }: rest.UploadsDeleteInput, call: Call) {
    checkVersion(tusResumable);
    await this.#uploads.delete(call, uploadId);
    return { status: 204 } as const;
  }
}

function created(upload: ResumableUpload) {
  return { status: 201, headers: { location: `${UPLOADS_PATH}/${upload.id}`, ...progressHeaders(upload) }, body: upload } as const;
}

function progressHeaders({ offset, expiresAt }: ResumableUpload) {
  return { "upload-offset": String(offset), "upload-expires": new Date(expiresAt).toUTCString() };
}
