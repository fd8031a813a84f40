import { createHash } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { hashVersion } from "../../core/request/etag.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { OpenFile } from "./open-file.ts";
import { hashContent } from "./versions/version-blobs.ts";
import { normalizePath, openInside } from "./workspace-path.ts";

/** The content of a workspace file, for a response. */
export interface Download {
  /**
   * Version for the ETag: the hash of the content, so that writing the same content again causes no conflict. A file above `fileBytes` is
   * identified by its stamp, so that its download begins at once.
   */
  readonly version: string;
  /** Size in bytes. */
  readonly size: number;
  readonly bytes: AsyncIterable<Uint8Array>;
}

/** Returns the version in the ETag of an open file, and closes the file. */
export async function versionOfFile(file: OpenFile): Promise<string> {
  if (file.size <= LIMITS.fileBytes) return hashContent(file);
  await file.close();
  return hashVersion(file.stamp);
}

/**
 * Opens a workspace file for a download.
 *
 * @param closed aborted at the end of the response, which may not read the bytes
 * @throws GatewayError FILE_NOT_FOUND, FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE
 */
export async function openDownload(workspace: string, given: string, closed: AbortSignal): Promise<Download> {
  const path = normalizePath(given);
  const file = await openInside(workspace, path);
  if (file === null) throw new GatewayError("FILE_NOT_FOUND", "File not found in the workspace of the session.");
  if (file.size <= LIMITS.fileBytes) {
    const content = await file.read(LIMITS.fileBytes);
    return {
      version: createHash("sha256").update(content).digest("hex"),
      size: content.length,
      bytes: complete([content], content.length),
    };
  }
  const close = () => void file.close().catch(() => undefined);
  if (closed.aborted || file.isTooSparse) close();
  else closed.addEventListener("abort", close, { once: true });
  if (file.isTooSparse) throw new GatewayError("FILE_TOO_LARGE", "The file is a sparse file with too many holes to be downloaded.");
  return { version: hashVersion(file.stamp), size: file.size, bytes: complete(file.pieces(), file.size) };
}

/** Fails if a file has shrunk while it was read. That destroys the connection, so that the client does not wait for the rest. */
async function* complete(pieces: AsyncIterable<Buffer> | Iterable<Buffer>, size: number): AsyncGenerator<Buffer> {
  let sent = 0;
  for await (const piece of pieces) {
    sent += piece.length;
    yield piece;
  }
  if (sent < size) throw new GatewayError("CONFLICT", "The file changed while it was downloaded. Try again.");
}
