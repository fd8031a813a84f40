import { isUtf8 } from "node:buffer";
import type { IncomingMessage, ServerResponse } from "node:http";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { PATHS } from "../../../generated/gateway/paths.ts";
import { cleanFileName } from "../../core/request/file-name.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";

const VERSION = "1.0.0";
const BYTES_TYPE = "application/offset+octet-stream";
/** Maximum length of a fingerprint and of a media type. */
const VALUE_LENGTH = 255;

export const UPLOADS_PATH = PATHS["Uploads.create"];

/** Headers of all responses below `UPLOADS_PATH`, including errors and those to `OPTIONS`. */
const TUS_HEADERS = new Map([
  ["tus-resumable", VERSION],
  ["tus-version", VERSION],
  ["tus-extension", "creation,expiration,termination"],
  ["tus-max-size", String(LIMITS.uploadBytes)],
  ["cache-control", "no-store"],
]);

/** Use of a file, which decides how long it stays: until no prompt is expected any more, until it is deleted, or for an import. */
export type UploadPurpose = "prompt" | "keep" | "import" | "draft";

/** Properties of a file that a client declares. */
export interface UploadMetadata {
  readonly name: string;
  readonly mimeType: string | null;
  readonly fingerprint: string | null;
  readonly purpose: UploadPurpose;
  /** The header as it was sent. */
  readonly header: string;
}

/** Applies the rules of the protocol that precede routing, if a request is about uploads. */
export function applyTus(request: IncomingMessage, response: ServerResponse): void {
  if (!request.url?.startsWith(UPLOADS_PATH)) return;
  response.setHeaders(TUS_HEADERS);
  // The examples of tus clients end the endpoint with a slash.
  request.url = UPLOADS_PATH + request.url.slice(UPLOADS_PATH.length).replace(/^\/(?=\?|$)/, "");
  // For clients that cannot send these methods, such as those of Java.
  const method = request.headers["x-http-method-override"];
  if (request.method === "POST" && (method === "PATCH" || method === "DELETE")) request.method = method;
}

/** Checks `Tus-Resumable`. A client that is not written for tus may omit it. @throws GatewayError PRECONDITION_FAILED */
export function checkVersion(version: string | undefined): void {
  if (version === undefined || version === VERSION) return;
  throw new GatewayError("PRECONDITION_FAILED", `Tus-Resumable must be ${VERSION}, the only supported version.`);
}

/** Checks the content type of appended bytes. @throws GatewayError UNSUPPORTED_MEDIA_TYPE */
export function checkContentType(contentType: string | undefined): void {
  if (contentType?.split(";")[0]?.trim().toLowerCase() === BYTES_TYPE) return;
  throw new GatewayError("UNSUPPORTED_MEDIA_TYPE", `Send the bytes as ${BYTES_TYPE}.`);
}

/** Decodes `Upload-Metadata`. Pure. @throws GatewayError INVALID_MESSAGE */
export function readMetadata(header = ""): UploadMetadata {
  const values = new Map<string, string>();
  for (const pair of header.split(",")) {
    if (pair.trim() === "") continue;
    const [, key, encoded = ""] = /^(\S+)(?: +([\w+/-]*={0,2}))?$/.exec(pair.trim()) ?? [];
    if (key === undefined) throw invalid("must be pairs of a key and a value in base64, separated by commas");
    if (values.has(key)) throw invalid("must not have a key twice");
    const bytes = Buffer.from(encoded, "base64");
    if (!isUtf8(bytes)) throw invalid("must have values in UTF-8");
    values.set(key, bytes.toString());
  }
  const { filename, name, filetype, type, fingerprint = null, keep = "false", purpose } = Object.fromEntries(values);
  if (keep !== "true" && keep !== "false") throw invalid("must have true or false as the value of keep");
  if (purpose === "draft" && keep === "true") throw invalid("must not have keep together with the purpose draft");
  if (purpose !== undefined && purpose !== "import" && purpose !== "draft")
    throw invalid("must have import or draft as the value of purpose, or no purpose");
  if ((fingerprint?.length ?? 0) > VALUE_LENGTH) throw invalid(`must have a fingerprint of at most ${VALUE_LENGTH} characters`);
  return {
    name: cleanFileName(filename ?? name ?? ""),
    mimeType: (filetype ?? type)?.slice(0, VALUE_LENGTH) ?? null,
    fingerprint,
    header,
    purpose: purpose ?? (keep === "true" ? "keep" : "prompt"),
  };
}

function invalid(message: string): GatewayError {
  return invalidField("/uploadMetadata", message, `Upload-Metadata ${message}.`);
}
