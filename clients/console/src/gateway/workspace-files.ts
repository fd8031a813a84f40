import { saveFile } from "../page/save-file.ts";
import { rest } from "./rest.ts";

/** Maximum size of an image that is shown, in bytes. */
export const MAX_IMAGE_BYTES = 20 * 2 ** 20;

/** Types of the images that browsers show, by the ending of their file's name. */
const IMAGE_TYPES: ReadonlyMap<string, string> = new Map([
  ["png", "image/png"],
  ["jpg", "image/jpeg"],
  ["jpeg", "image/jpeg"],
  ["gif", "image/gif"],
  ["webp", "image/webp"],
  ["avif", "image/avif"],
  ["bmp", "image/bmp"],
  ["ico", "image/x-icon"],
  ["svg", "image/svg+xml"],
]);

/** Returns the media type of an image by its name; null for other files. Pure. */
export function imageTypeOf(path: string): string | null {
  return IMAGE_TYPES.get(/\.([^./]+)$/.exec(path)?.[1]?.toLowerCase() ?? "") ?? null;
}

/**
 * Loads the current content of a workspace file. Its type is always `application/octet-stream`.
 *
 * @throws RestError FILE_NOT_FOUND, PATH_OUTSIDE_WORKSPACE
 */
export async function readWorkspaceFile(sessionId: string, path: string): Promise<Blob> {
  return (await rest.sessionFiles.download({ sessionId, path })).body.blob();
}

/** Returns an address for an `<img>` of a workspace file; null if it is too large. Otherwise like `readWorkspaceFile`. */
export async function readWorkspaceImage(sessionId: string, path: string, type: string): Promise<string | null> {
  const { body: response } = await rest.sessionFiles.download({ sessionId, path });
  if (Number(response.headers.get("content-length")) <= MAX_IMAGE_BYTES) return imageSource(await response.blob(), type);
  await response.body?.cancel();
  return null;
}

/** Saves a workspace file on the person's device. Otherwise like `readWorkspaceFile`. */
export async function downloadWorkspaceFile(sessionId: string, path: string): Promise<void> {
  saveFile(await readWorkspaceFile(sessionId, path), path.slice(path.lastIndexOf("/") + 1));
}

/**
 * Returns an address for an `<img>`. It is a `data:` URL: opened in a tab, an SVG at a `blob:` URL would be a document of the console's
 * origin.
 */
export function imageSource(content: Blob, type: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(content.slice(0, content.size, type));
  });
}
