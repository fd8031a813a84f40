import type { RestResources } from "../generated/rest-resources.ts";
import type { ErrorCode, ResumableUpload, UploadedFile } from "../generated/types.ts";
import { ConnectionLostError, RequestTimeoutError, UnexpectedAnswerError } from "../shared/errors.ts";
import { type Backoff, backoff } from "../shared/reconnect.ts";
import { pause } from "../shared/time-limit.ts";
import type { RequestOptions } from "./rest-caller.ts";
import { RestError } from "./rest-errors.ts";
import { askedDelay } from "./retries.ts";

/** Content to upload: a `File`, a `Blob`, or anything else that can be read in parts. */
export interface UploadSource {
  /** Size in bytes. */
  readonly size: number;
  readonly name?: string;
  /** Media type. */
  readonly type?: string;
  slice(start: number, end: number): { arrayBuffer(): Promise<ArrayBuffer> };
}

export interface UploadOptions extends Pick<RequestOptions, "signal"> {
  /** Name of the file. That of the source by default. */
  readonly name?: string;
  /** Keep the file visible to others, even if its first use is in a private session. */
  readonly keep?: boolean;
  /**
   * `import` for the archive of an import, which may be larger and which only the caller sees. `draft` hides the file until a prompt uses
   * it. Archives and unused drafts expire.
   */
  readonly purpose?: "import" | "draft";
  /**
   * Identifies the content among files with the same name and size, for example by its time of modification. An unfinished upload with the
   * same key is continued, also by another process. Without a key, an upload that fails is discarded.
   */
  readonly resumeKey?: string;
  /** Time without progress after which the upload fails, in ms. 120,000 by default. */
  readonly patienceMs?: number;
  /** Called with the number of bytes that the gateway has. */
  readonly onProgress?: (sentBytes: number) => void;
}

const MIB = 1024 * 1024;
/** Size above which an upload is resumable. One whose progress is shown is resumable above the size of its first part. */
const FORM_BYTES = 16 * MIB;
/** Sizes of parts. They double or halve until one takes about `PART_MS`. */
const PART_BYTES = { first: MIB, min: MIB / 4, max: 16 * MIB };
const PART_MS = 1000;
/** Longest delay between attempts, in ms. */
const RETRY_MS = 5000;

/** Uploads a file: a small one in one request, a large one in parts that survive lost connections and restarts of the gateway. */
export async function uploadFile(
  rest: RestResources,
  delays: Backoff,
  source: UploadSource,
  options: UploadOptions,
): Promise<UploadedFile> {
  const { name = source.name ?? "file", keep = false, purpose, resumeKey, onProgress, signal } = options;
  const { size, type = "" } = source;
  const request = signal === undefined ? {} : { signal };
  if (purpose !== "import" && size <= (onProgress === undefined ? FORM_BYTES : PART_BYTES.first)) {
    const body = new File([await source.slice(0, size).arrayBuffer()], name, { type });
    const { items: _, ...file } = (await rest.files.create({ body, keep, ...(purpose === "draft" && { draft: true }) }, request)).body;
    onProgress?.(size);
    return file;
  }
  const fingerprint = resumeKey === undefined ? undefined : fingerprintOf([name, resumeKey, keep, purpose]);
  const uploadMetadata = metadataOf({ filename: name, filetype: type, keep: String(keep), purpose, fingerprint });
  const upload =
    (fingerprint === undefined ? undefined : await unfinished(rest, fingerprint, size, request)) ??
    (await rest.uploads.create({ uploadLength: size, uploadMetadata }, request)).body;
  try {
    await sendParts(rest, delays, source, upload, options);
  } catch (error) {
    // If this fails too, the gateway discards the upload when it expires.
    if (resumeKey === undefined || signal?.aborted) await rest.uploads.delete({ uploadId: upload.id }).catch(() => undefined);
    throw error;
  }
  return (await rest.files.read({ fileId: upload.id }, request)).body;
}

async function sendParts(rest: RestResources, delays: Backoff, source: UploadSource, upload: ResumableUpload, options: UploadOptions) {
  const { patienceMs = 120_000, onProgress, signal } = options;
  const request = signal === undefined ? {} : { signal };
  const { id: uploadId, size } = upload;
  let { offset } = upload;
  let partBytes = PART_BYTES.first;
  let failures = 0;
  let progressAt = performance.now();
  onProgress?.(offset);
  while (offset < size) {
    // Read before sending, so that an unreadable file is not taken for a lost connection.
    const body = new Blob([await source.slice(offset, Math.min(size, offset + partBytes)).arrayBuffer()]);
    if (body.size === 0) throw new RangeError(`The content ends at ${offset} of its ${size} bytes.`);
    const sentAt = performance.now();
    let reached = offset + body.size;
    try {
      await rest.uploads.append({ uploadId, uploadOffset: offset, body }, request);
      const isFast = performance.now() - sentAt < PART_MS;
      partBytes = isFast ? Math.min(PART_BYTES.max, partBytes * 2) : Math.max(PART_BYTES.min, partBytes / 2);
    } catch (error) {
      if (!isTemporary(error) || performance.now() - progressAt > patienceMs) throw error;
      await pause(Math.max(askedDelay(error), Math.min(RETRY_MS, backoff(failures++, delays, Math.random()))), signal);
      // If the offset stays unknown, the next part fails in the same way, or with CONFLICT.
      reached = (await rest.uploads.read({ uploadId }, request).catch(() => null))?.body.offset ?? offset;
    }
    if (reached > offset) [failures, progressAt] = [0, performance.now()];
    offset = reached;
    onProgress?.(offset);
  }
}

function isTemporary(error: unknown): boolean {
  if (error instanceof ConnectionLostError || error instanceof RequestTimeoutError) return true;
  if (error instanceof RestError) return error.retryable || error.code === ("CONFLICT" satisfies ErrorCode);
  return error instanceof UnexpectedAnswerError && error.status >= 500;
}

async function unfinished(rest: RestResources, fingerprint: string, size: number, request: RequestOptions) {
  for await (const upload of rest.uploads.list({ limit: 200 }, request)) {
    if (upload.fingerprint === fingerprint && upload.size === size) return upload;
  }
  return undefined;
}

/** Returns a short hash of values (FNV-1a with 64 bits). `crypto.subtle` is missing on pages without HTTPS. */
function fingerprintOf(values: readonly unknown[]): string {
  const bytes = new TextEncoder().encode(JSON.stringify(values));
  return bytes.reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n).toString(16);
}

/** Encodes `Upload-Metadata`, without empty values. */
function metadataOf(values: Readonly<Record<string, string | undefined>>): string {
  const base64 = (text: string) => btoa(String.fromCharCode(...new TextEncoder().encode(text)));
  return Object.entries(values)
    .flatMap(([key, value]) => (value ? [`${key} ${base64(value)}`] : []))
    .join(",");
}
