import { randomUUID } from "node:crypto";
import { createWriteStream } from "node:fs";
import { open, realpath, rename, rm, stat } from "node:fs/promises";
import { basename, resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import type { Attachment, RestClient, UploadedFile, UploadOptions, UploadSource } from "#sdk";
import { sizeText } from "#sdk/view/size-text";
import type { Options } from "./arguments.ts";
import { CommandError, UsageError } from "./errors.ts";
import { oneLine } from "./style.ts";

const NAME_LENGTH = 40;

export const ATTACH_OPTION = {
  attach: { value: "FILE", about: "send this file with the prompt; repeat it for several", multiple: true },
} as const satisfies Options;

/** A file of this machine as the source of an upload. */
export interface LocalFile extends UploadSource {
  readonly name: string;
  /** Changes when the content does. */
  readonly resumeKey: string;
}

/** Returns a file; null if there is none. Its content is read when it is sent. Unlike `openAsBlob`, this reads beyond 4 GiB. */
export async function localFile(path: string): Promise<LocalFile | null> {
  const found = await stat(path).catch(() => null);
  if (!found?.isFile()) return null;
  const read = async (start: number, end: number) => {
    const file = await open(path);
    try {
      const bytes = new Uint8Array(end - start);
      const { bytesRead } = await file.read(bytes, 0, bytes.length, start);
      const isSame = bytesRead === bytes.length && (await file.stat()).mtimeMs === found.mtimeMs;
      if (!isSame) throw new CommandError(`${oneLine(path, 200)} has changed while it was uploaded. Upload it again.`);
      return bytes.buffer;
    } finally {
      await file.close();
    }
  };
  return {
    name: basename(path),
    size: found.size,
    resumeKey: `${resolve(path)} ${found.mtimeMs}`,
    slice: (start, end) => ({ arrayBuffer: () => read(start, end) }),
  };
}

/** Uploads a file, and continues an earlier upload of it. Shows the progress on a terminal. */
export async function uploadLocalFile(rest: RestClient, file: LocalFile, options: UploadOptions = {}): Promise<UploadedFile> {
  const onProgress = (sent: number) =>
    showProgress(`${oneLine(file.name, NAME_LENGTH)}  ${Math.floor((100 * sent) / (file.size || 1))}% of ${sizeText(file.size)}`);
  try {
    return await rest.uploadFile(file, { resumeKey: file.resumeKey, onProgress, ...options });
  } finally {
    showProgress("");
  }
}

/**
 * Writes a download to a file. One that fails leaves an existing file unchanged.
 *
 * @param mode default: that of the existing file
 */
export async function saveDownload(content: AsyncIterable<Uint8Array> | Uint8Array[], path: string, mode?: number): Promise<void> {
  const existing = await stat(path).catch(() => null);
  // A device or a pipe must not be replaced.
  if (existing?.isFile() === false) return pipeline(content, createWriteStream(path));
  const target = existing === null ? path : await realpath(path);
  const temporary = `${target}.${randomUUID().slice(0, 8)}.part`;
  try {
    await pipeline(content, createWriteStream(temporary, { flags: "wx", mode: mode ?? existing?.mode }));
    await rename(temporary, target);
  } finally {
    await rm(temporary, { force: true });
  }
}

/** Number of the lines of the last progress above the cursor. */
let linesAbove = 0;

/** Replaces the progress that a terminal shows with some lines. An empty text removes it. */
export function showProgress(text: string): void {
  const { stderr } = process;
  if (!stderr.isTTY) return;
  const lines = text.split("\n").map((line) => line.slice(0, stderr.columns - 1));
  // Wide characters must not wrap a line, because it would then not be removed.
  const shown = lines.length === 1 ? lines[0] : `\x1b[?7l${lines.join("\n")}\x1b[?7h`;
  stderr.write(`\r${linesAbove === 0 ? "\x1b[K" : `\x1b[${linesAbove}A\x1b[J`}${shown}`);
  linesAbove = lines.length - 1;
}

/** Uploads the files to send with the prompt, and then the piped input. As drafts, they expire if it fails. @throws UsageError */
export async function uploadAttachments(rest: RestClient, paths: readonly string[], piped?: File): Promise<Attachment[]> {
  const files = await Promise.all(paths.map(attachedFile));
  const attachments: Attachment[] = [];
  for (const file of files) attachments.push({ fileId: (await uploadLocalFile(rest, file, { purpose: "draft" })).id });
  if (piped !== undefined) attachments.push({ fileId: (await rest.uploadFile(piped, { purpose: "draft" })).id });
  return attachments;
}

/** Opens a file. Its content is read when it is sent. @throws UsageError */
async function attachedFile(path: string): Promise<LocalFile> {
  const file = await localFile(path);
  if (file === null) throw new UsageError(`--attach cannot find the file ${path}.`);
  return file;
}
