import { parse as parseRange } from "range-parser";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { UploadedFile } from "../../../generated/gateway/types.ts";
import { contentDisposition } from "../../core/request/file-name.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { ByteRange } from "../../core/storage/file-store/object-store.ts";
import { SAFE_FILE_HEADERS } from "../../core/util/http-headers.ts";
import { isShown } from "./media-type.ts";

/** Bit in the `code` of `range-parser`. */
const MALFORMED = 1;

/**
 * Returns the response with the content of a file, or the requested part.
 *
 * @param open opens the content. It is called before the response begins, so that an unavailable store is reported by its status
 * @throws GatewayError RANGE_NOT_SATISFIABLE, OBJECTS_UNAVAILABLE
 */
export async function fileResponse(
  { size, mimeType: contentType, name, hash }: UploadedFile,
  { range, ifRange }: Pick<rest.FilesContentInput, "range" | "ifRange">,
  open: (range?: ByteRange) => Promise<AsyncIterable<Uint8Array>>,
): Promise<rest.FilesContentResult> {
  const etag = `"${hash}"`;
  const part = requestedRange(ifRange === undefined || ifRange.trim() === etag ? range : undefined, size);
  if (part === "none") throw new GatewayError("RANGE_NOT_SATISFIABLE", `The file has only ${size} bytes.`, { size });
  const headers = {
    ...SAFE_FILE_HEADERS,
    etag,
    "content-disposition": contentDisposition(isShown(contentType) ? "inline" : "attachment", name),
    "accept-ranges": "bytes",
  };
  if (part === "whole") return { status: 200, headers: { ...headers, "content-length": String(size) }, contentType, body: await open() };
  const place = { "content-range": `bytes ${part.first}-${part.last}/${size}`, "content-length": String(part.last - part.first + 1) };
  return { status: 206, headers: { ...headers, ...place }, contentType, body: await open(part) };
}

/** Evaluates `Range`. Returns `whole` if there is no valid range, or several; `none` if no requested byte exists. Pure. */
export function requestedRange(header: string | undefined, size: number): ByteRange | "whole" | "none" {
  const { code, type, ranges } = parseRange(size, header ?? "");
  if (type !== "bytes" || code & MALFORMED || ranges.length > 1) return "whole";
  const [range] = ranges;
  return range === undefined ? "none" : { first: range.start, last: range.end };
}
