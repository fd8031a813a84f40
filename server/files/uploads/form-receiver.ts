import { randomUUID } from "node:crypto";
import { mkdir, open, rm } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ReceivedFile } from "../../../generated/runtime/operation-types.ts";
import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import { cleanFileName, fileNameOf, isWithoutFile } from "../../core/request/file-name.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { withIdleTimeout } from "../../core/util/streams.ts";
import { ContentSummary } from "./content-summary.ts";
import { boundaryOf, type Part, readParts } from "./multipart-reader.ts";

/** Longest time without new data before an upload is given up, in ms. */
export const PAUSE_MS = 60_000;

/** Limits of a form. */
export interface FormLimits {
  /** Maximum number of files. */
  readonly files: number;
  /** Maximum size of each file. */
  readonly fileBytes: number;
  /** Maximum size of all files together. */
  readonly totalBytes: number;
}

/** Limits of a form whose files are stored as they are. */
const UPLOAD_LIMITS: FormLimits = { files: LIMITS.uploadedFiles, fileBytes: LIMITS.uploadBytes, totalBytes: LIMITS.uploadFormBytes };

/** Files of a form, in temporary files. */
export interface ReceivedForm {
  readonly files: readonly ReceivedFile[];
  /** Removes the files that were not moved. */
  discard(): Promise<void>;
}

/**
 * Writes the files of a form to the disk while they arrive.
 *
 * @param contentType the header of the request
 * @param limits those of `/api/v1/files` by default
 * @param pauseMs longest time without new data
 * @throws GatewayError INVALID_MESSAGE if the form is malformed, incomplete or has no files; FILE_TOO_LARGE
 * @throws StorageError `full`
 */
export async function receiveForm(
  layout: Pick<Layout, "incoming">,
  body: AsyncIterable<Uint8Array>,
  contentType: string | undefined,
  limits = UPLOAD_LIMITS,
  pauseMs = PAUSE_MS,
): Promise<ReceivedForm> {
  const paused = () => invalidForm(`must not pause for more than ${pauseMs / 1000} s`);
  const parts = readParts(withIdleTimeout(body, pauseMs, paused), boundaryOf(contentType));
  const folder = join(layout.incoming, randomUUID());
  const discard = () => rm(folder, { recursive: true, force: true });
  const files: ReceivedFile[] = [];
  let room = limits.totalBytes;
  try {
    await mkdir(folder, { recursive: true });
    for await (const part of parts) {
      const disposition = part.headers.get("content-disposition");
      if (disposition === undefined) throw invalidForm("must have Content-Disposition in each part");
      const givenName = fileNameOf(disposition);
      if (givenName === null) throw invalidForm("must have only files, each with a filename. Send options as query parameters");
      if (files.length >= limits.files) throw invalidForm(`must have at most ${limits.files} files`);
      const name = cleanFileName(givenName);
      const file = await receiveFile(part, join(folder, randomUUID()), name, { ...limits, totalBytes: room });
      room -= file.size;
      if (file.size === 0 && isWithoutFile(disposition)) continue;
      files.push({ name, ...(givenName === name ? {} : { givenName }), ...file });
    }
    if (files.length === 0) throw invalidForm("must have a file");
    return { files, discard };
  } catch (error) {
    await discard();
    if (error instanceof GatewayError) throw error;
    // The connection was lost. Nobody receives the error.
    if ((error as NodeJS.ErrnoException).code === "ECONNRESET") throw invalidForm("must be complete");
    throw toStorageError(error);
  }
}

async function receiveFile(
  { headers, content }: Part,
  path: string,
  name: string,
  { fileBytes, totalBytes }: FormLimits,
): Promise<Omit<ReceivedFile, "name" | "givenName">> {
  const summary = new ContentSummary();
  const file = await open(path, "wx");
  try {
    for await (const piece of content) {
      const size = summary.size + piece.length;
      if (size > fileBytes) throw new GatewayError("FILE_TOO_LARGE", `The file "${name}" exceeds the maximum size of ${fileBytes} bytes.`);
      if (size > totalBytes) throw new GatewayError("FILE_TOO_LARGE", "The files of the form exceed their maximum total size.");
      await summary.write(file, piece);
    }
  } finally {
    await file.close();
  }
  return { ...summary.facts(headers.get("content-type")), path };
}

function invalidForm(message: string): GatewayError {
  return new GatewayError("INVALID_MESSAGE", "The body is not a valid form with files.", { details: [{ path: "/body", message }] });
}
