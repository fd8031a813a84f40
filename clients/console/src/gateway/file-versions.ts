import type { FileContent, Media } from "#sdk";
import { client } from "./client.ts";

/** A version of a file: text, an image, or only its size if it is neither. */
export interface FileVersion {
  readonly text: string | null;
  readonly image: Media | null;
  /** Bytes. */
  readonly size: number;
}

/** Types of images by the ending of their file's name. */
const IMAGE_TYPES: Readonly<Record<string, string>> = {
  png: "image/png",
  jpg: "image/jpeg",
  jpeg: "image/jpeg",
  gif: "image/gif",
  webp: "image/webp",
  avif: "image/avif",
  bmp: "image/bmp",
};

/** Versions never change, so each is loaded once. The oldest are dropped. */
const loaded = new Map<string, { readonly version: Promise<FileVersion>; size: number }>();
const MAX_LOADED = 200;
/** Maximum size of all loaded versions together. */
const MAX_BYTES = 32 * 2 ** 20;

/** Loads a version of a file. @throws GatewayError, for example FILE_TOO_LARGE */
export function loadVersion(sessionId: string, path: string, iteration: number): Promise<FileVersion> {
  const key = `${sessionId} ${iteration} ${path}`;
  const known = loaded.get(key);
  if (known !== undefined) return known.version;
  const version = client.fileAtIteration({ sessionId, path, iteration }).then(versionOf);
  const entry = { version, size: 0 };
  loaded.set(key, entry);
  version.then(
    ({ size }) => {
      entry.size = size;
      dropOldest();
    },
    () => loaded.delete(key),
  );
  return version;
}

export function versionOf({ path, content, encoding, size }: Pick<FileContent, "path" | "content" | "encoding" | "size">): FileVersion {
  if (encoding === "utf8") return { text: content, image: null, size };
  const mimeType = IMAGE_TYPES[path.slice(path.lastIndexOf(".") + 1).toLowerCase()];
  return { text: null, image: mimeType === undefined ? null : { mimeType, data: content, name: path }, size };
}

function dropOldest(): void {
  let bytes = [...loaded.values()].reduce((sum, { size }) => sum + size, 0);
  for (const [key, { size }] of loaded) {
    if (loaded.size <= MAX_LOADED && bytes <= MAX_BYTES) return;
    loaded.delete(key);
    bytes -= size;
  }
}
