import type { InlineAttachment } from "../../../generated/gateway/types.ts";
import { excludeFiles } from "../../files/workspace/git-exclusions.ts";
import { copyToWorkspace, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import type { LocalAttachment, TurnOutput } from "./agent-runtime.ts";

/** Workspace folder for attachments. */
export const ATTACHMENTS_FOLDER = "attachments";
/** Text of a turn whose prompt contains only files, because a turn requires a text. */
export const FILES_ONLY = "See the attached files.";
/** Maximum length of a file name, in code points. */
const MAX_NAME_LENGTH = 100;
/** Maximum size of a file name in UTF-8. File systems allow 255 bytes; the rest is for the number of a duplicate. */
const MAX_NAME_BYTES = 240;
const EXTENSION = /(\.tar)?\.[^. ]{1,20}$/u;

/**
 * Stores an attachment as a new file of the workspace.
 *
 * @param root absolute path of the workspace
 * @returns the path relative to the workspace, and the size in bytes
 */
export async function storeAttachment(
  attachment: InlineAttachment | LocalAttachment,
  root: string,
  output: Pick<TurnOutput, "wroteFile"> | null,
): Promise<{ path: string; size: number }> {
  const path = await freePath(root, safeFileName(attachment.name));
  // The agent may have made the list unwritable.
  await excludeFiles(root, [path]).catch(() => undefined);
  let size: number;
  if ("data" in attachment) {
    const bytes = Buffer.from(attachment.data, "base64");
    size = bytes.length;
    await writeWorkspaceFile(root, path, bytes);
  } else {
    size = attachment.size;
    await copyToWorkspace(root, path, attachment.path);
  }
  await output?.wroteFile(path);
  return { path, size };
}

/** Converts an attachment's name to a safe file name, without folders, leading dots and control characters. Keeps the extension. */
export function safeFileName(name: string): string {
  const base = name.slice(name.lastIndexOf("/") + 1).replace(/[^\p{L}\p{M}\p{N}._ -]/gu, "_");
  const visible = base.replace(/^[. ]+/, "").trimEnd();
  if (visible === "") return "file";
  const extension = EXTENSION.exec(visible)?.[0] ?? "";
  const stem = [...visible.slice(0, visible.length - extension.length)].slice(0, MAX_NAME_LENGTH - [...extension].length);
  while (Buffer.byteLength(stem.join("") + extension) > MAX_NAME_BYTES) stem.pop();
  return stem.join("") + extension;
}

async function freePath(root: string, name: string): Promise<string> {
  const folder = await usableFolder(root);
  const extension = EXTENSION.exec(name)?.[0] ?? "";
  const stem = name.slice(0, name.length - extension.length);
  for (let number = 1; ; number++) {
    const path = `${folder}/${numbered(stem, number)}${extension}`;
    if ((await statWorkspaceEntry(root, path)) === null) return path;
  }
}

/** Returns the folder for attachments. It has a number if the workspace has a file or symlink of its name. */
async function usableFolder(root: string): Promise<string> {
  for (let number = 1; ; number++) {
    const folder = numbered(ATTACHMENTS_FOLDER, number);
    if ((await statWorkspaceEntry(root, folder))?.isDirectory() ?? true) return folder;
  }
}

function numbered(name: string, number: number): string {
  return number === 1 ? name : `${name}-${number}`;
}

/** Returns a name for a media type, for example `image.png` for `image/png`. */
export function defaultFileName(mimeType: string): string {
  const [type = "", subtype = ""] = mimeType.toLowerCase().split(";", 1).join("").split("/");
  const extension = /^(?:x-)?([a-z0-9]{1,10})/.exec(subtype)?.[1];
  const stem = /^[a-z]{1,20}$/.test(type) && type !== "application" ? type : "file";
  return extension === undefined ? stem : `${stem}.${extension}`;
}
