import { GatewayError } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { imageSource, imageTypeOf, MAX_IMAGE_BYTES } from "../gateway/workspace-files.ts";
import { decodeText, type TextFile } from "./text-file.ts";

/** A file as far as it is shown. It is binary if it has neither text nor image. */
export interface PresentContent {
  readonly kind: "file";
  readonly etag: string;
  /** Size of the whole file in bytes. */
  readonly size: number;
  readonly text: TextFile | null;
  /** Address for an `<img>`. */
  readonly image: string | null;
  /** Whether the file is too large, so that only its first part was loaded. */
  readonly isPart: boolean;
}

/** The state of a path in the workspace. */
export type Content = PresentContent | { readonly kind: "missing" | "folder" };

/** Maximum size of a text that is loaded completely, in bytes. */
const MAX_TEXT_BYTES = 2 * 2 ** 20;
/** Size of the first part that is shown of larger files, in bytes. */
export const PART_BYTES = 256 * 1024;

/** Loads a path. Returns `known` if that is still its content. @throws RestError */
export async function loadContent(sessionId: string, path: string, known: Content | null): Promise<Content> {
  const answer = await rest.sessionFiles.download({ sessionId, path }).catch(nullIfMissing);
  if (answer === null) {
    const listing = await Promise.resolve(rest.sessionFiles.list({ sessionId, path, limit: 1 })).catch(nullIfMissing);
    const kind = listing === null ? "missing" : "folder";
    return known?.kind === kind ? known : { kind };
  }
  const { body: response, etag } = answer;
  if (known?.kind === "file" && known.etag === etag) {
    await response.body?.cancel();
    return known;
  }
  const imageType = imageTypeOf(path);
  const maxBytes = imageType === null ? MAX_TEXT_BYTES : MAX_IMAGE_BYTES;
  // A proxy may have removed the length.
  const declared = Number(response.headers.get("content-length"));
  const read = await readStart(response, declared > maxBytes ? PART_BYTES : maxBytes);
  const size = Math.max(declared, read.size);
  const isPart = size > MAX_TEXT_BYTES;
  const bytes = new Uint8Array(await read.slice(0, isPart ? PART_BYTES : size).arrayBuffer());
  const image = imageType === null || size > maxBytes ? null : await imageSource(read, imageType);
  return { kind: "file", etag: etag ?? "", size, text: decodeText(bytes, isPart), image, isPart };
}

/** Reads a response until it ends or exceeds a size. */
async function readStart({ body }: Response, maxBytes: number): Promise<Blob> {
  const pieces: BlobPart[] = [];
  const reader = body?.getReader();
  for (let size = 0; reader !== undefined && size <= maxBytes;) {
    const { done, value } = await reader.read();
    if (done) break;
    pieces.push(value);
    size += value.length;
  }
  await reader?.cancel();
  return new Blob(pieces);
}

function nullIfMissing(error: unknown): null {
  if (error instanceof GatewayError && error.code === "FILE_NOT_FOUND") return null;
  throw error;
}
