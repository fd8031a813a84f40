import type { Attachment, RestClient } from "#sdk";
import type { Options } from "./arguments.ts";
import { UsageError } from "./errors.ts";
import { type LocalFile, localFile, uploadLocalFile } from "./local-file.ts";

export const ATTACH_OPTION = {
  attach: { type: "string", value: "FILE", about: "send this file with the prompt; repeat it for several", multiple: true },
} as const satisfies Options;

/** Uploads the files to send with the prompt. @throws UsageError */
export async function uploadAttachments(rest: RestClient, paths: readonly string[]): Promise<Attachment[]> {
  const files = await Promise.all(paths.map(attachedFile));
  const attachments: Attachment[] = [];
  for (const file of files) attachments.push({ fileId: (await uploadLocalFile(rest, file)).id });
  return attachments;
}

/** Opens a file. Its content is read when it is sent. @throws UsageError */
async function attachedFile(path: string): Promise<LocalFile> {
  const file = await localFile(path);
  if (file === null) throw new UsageError(`--attach cannot find the file ${path}.`);
  return file;
}
