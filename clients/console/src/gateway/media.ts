import type { Media } from "#sdk";
import { ROOT, SIGN_IN } from "../page/root.ts";
import { token } from "./sign-in/token.ts";

/** Types that the browser shows as images without running anything in them. */
export const IMAGE_TYPE = /^image\/(png|jpeg|gif|webp|avif|bmp)$/;

/** Loads the content of a file. @throws Error if it is not available */
export async function loadMedia({ data, url, mimeType }: Media): Promise<Blob> {
  if (data !== undefined) return new Blob([Uint8Array.from(atob(data), (character) => character.charCodeAt(0))], { type: mimeType });
  // A path belongs to the gateway. Other addresses are not loaded, as that would reveal who reads.
  if (url === undefined || !url.startsWith("/")) throw new Error("The file has no content.");
  const headers: HeadersInit = SIGN_IN === null ? {} : { authorization: `Bearer ${await token()}` };
  const response = await fetch(new URL(url.slice(1), ROOT), { headers });
  if (!response.ok) throw new Error(`The gateway answered ${response.status}.`);
  return response.blob();
}
