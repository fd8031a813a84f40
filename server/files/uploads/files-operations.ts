import type * as rest from "../../../generated/gateway/operations.ts";
import type { UploadedFile } from "../../../generated/gateway/types.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { listed, pageNewestFirst } from "../../core/request/paging.ts";
import { checkPreconditions, created, versioned } from "../../core/request/resource.ts";
import { fileVisibleTo } from "../../core/storage/session-visibility.ts";
import type { FileLinks } from "./file-links.ts";
import { fileReader } from "./file-privacy.ts";
import { fileResponse } from "./file-response.ts";
import { allOf, type Condition, type FileRow, fileVersion, isVisibleTo, toUploadedFile } from "./file-rows.ts";
import { fileNotFound, type Uploads } from "./uploads.ts";

/** REST operations of `/api/v1/files`. */
export class FilesOperations implements rest.FilesOperations<Call> {
  readonly #uploads: Uploads;
  readonly #links: FileLinks;

  constructor(uploads: Uploads, links: FileLinks) {
    this.#uploads = uploads;
    this.#links = links;
  }

  async list({ deleted, ...page }: rest.FilesListInput, { membership }: Call) {
    const { tenantId, userId } = membership;
    const restorable: Condition = ["deleted_at IS NOT NULL AND (? OR created_by = ?)", membership.may("file:manage") ? 1 : 0, userId];
    const which = allOf(deleted ? restorable : ["deleted_at IS NULL"], isListedFor(membership));
    const read = async (before: number, limit: number) => {
      const found = await this.#uploads.list(tenantId, before, limit, which);
      const ids = found.map(({ file }) => file.id);
      const shown = await this.#withoutPrivateNames(membership, ids);
      return found.map(({ number, file }) => ({ number, file: shown(file) }));
    };
    return listed(await pageNewestFirst(page, read), ({ file }) => file);
  }

  async usage(_input: rest.FilesUsageInput, { membership: { tenantId } }: Call) {
    return { status: 200, body: await this.#uploads.usage(tenantId) } as const;
  }

  async create({ body, keep, draft }: rest.FilesCreateInput, call: Call) {
    if (draft && keep) throw invalidField("/draft", "must not be set together with keep");
    const privacy = draft ? "draft" : "none";
    const { tenantId, userId: createdBy } = call.membership;
    const local = body.map((file) => ({ ...file, createdBy, privacy, isKept: keep, quota: "counted" }) as const);
    return respondCreated(await this.#uploads.add(tenantId, call.actor, local, (items) => call.storeResponse(respondCreated(items))));
  }

  async read({ fileId }: rest.FilesReadInput, call: Call) {
    return respondWith(await this.#find(fileId, call));
  }

  async delete({ fileId, permanent, ...preconditions }: rest.FilesDeleteInput, call: Call) {
    const { membership, actor } = call;
    const row = await this.#findOwn(fileId, call, permanent);
    checkPreconditions(preconditions, fileVersion(row), "file");
    const isDeleted = await this.#uploads[permanent ? "purge" : "delete"](membership.tenantId, actor, row);
    if (!isDeleted) throw fileNotFound();
    return { status: 204 } as const;
  }

  async restore({ fileId }: rest.FilesRestoreInput, call: Call) {
    const row = await this.#findOwn(fileId, call, true);
    const shown = await this.#withoutPrivateNames(call.membership, [row.id]);
    const respond = (one: FileRow) => respondWith(shown(one));
    return respond(await this.#uploads.restore(call.membership.tenantId, call.actor, row, (one) => call.storeResponse(respond(one))));
  }

  async content({ fileId, ...wanted }: rest.FilesContentInput, call: Call) {
    const file = toUploadedFile(await this.#find(fileId, call));
    const { membership, http } = call;
    return fileResponse(file, wanted, (range) =>
      this.#uploads.objects.open(membership.tenantId, file.hash, { range, signal: http.closed }),
    );
  }

  async sign({ fileId, body }: rest.FilesSignInput, call: Call) {
    const { id } = await this.#find(fileId, call);
    return { status: 200, body: await this.#links.sign(call, id, body.expiresInSeconds) } as const;
  }

  async #find(fileId: string, { membership }: Call): Promise<FileRow> {
    const row = await this.#uploads.row(membership.tenantId, fileId, isVisibleTo(fileReader(membership)));
    if (row?.deleted_at !== null) throw fileNotFound();
    return row;
  }

  /** Returns a function that names a file by its ID if it is of a deleted private session. Only managers find those of others. */
  async #withoutPrivateNames(membership: Membership, ids: readonly string[]) {
    const [visible, ...params] = fileVisibleTo(membership.userId);
    const which = allOf(["id IN (SELECT value FROM json_each(?))", JSON.stringify(ids)], [`NOT ${visible}`, ...params]);
    const rows = membership.may("file:manage") ? await this.#uploads.rows(membership.tenantId, which, ids.length) : [];
    const hidden = new Set(rows.map(({ id }) => id));
    return <Named extends { readonly id: string; readonly name: string }>(file: Named): Named =>
      hidden.has(file.id) ? { ...file, name: file.id } : file;
  }

  /** Returns a file that the caller may delete and restore. */
  async #findOwn(fileId: string, { membership }: Call, mayBeDeleted: boolean): Promise<FileRow> {
    const row = await this.#uploads.row(membership.tenantId, fileId, isListedFor(membership));
    if (row === null || (row.deleted_at !== null && !mayBeDeleted)) throw fileNotFound();
    if (row.created_by !== membership.userId) requirePermission(membership, "file:manage", "The file belongs to another user. ");
    return row;
  }
}

const IS_MANAGED = `(is_counted = 1 AND is_private >= 0
  AND (SELECT 1 FROM file_uses JOIN sessions ON sessions.id = session_id WHERE file_id = files.id LIMIT 1) IS NULL)`;

/** Returns the condition for files that a caller can list. Managers can list and delete all that take quota, also those they cannot read, except drafts and those of private sessions. */
function isListedFor(membership: Membership): Condition {
  const [visible, ...params] = isVisibleTo(fileReader(membership));
  return [membership.may("file:manage") ? `(${visible} OR ${IS_MANAGED})` : visible, ...params];
}

function respondWith(row: FileRow) {
  return versioned(fileVersion(row), toUploadedFile(row));
}

function respondCreated(items: UploadedFile[]) {
  const [first] = items;
  if (first === undefined) throw new Error("An upload has at least one file.");
  return created(`files/${first.id}`, 1, { ...first, items });
}
