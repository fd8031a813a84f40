import type { UploadedFile } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ROOT } from "../page/root.ts";
import { saveFrom } from "../page/save-file.ts";

/** Downloads a file by a link, so that the browser streams it to the disk. */
export async function download({ id: fileId, name }: UploadedFile): Promise<void> {
  const { body } = await rest.files.sign({ fileId, body: {} });
  // Browsers save under a given name only from the origin of the page, which may differ from the public URL.
  saveFrom(new URL(`api/v1/links/${body.token}`, ROOT).href, name);
}
