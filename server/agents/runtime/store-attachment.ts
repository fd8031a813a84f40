import { posix } from "node:path";
import type { InlineAttachment } from "../../../generated/gateway/types.ts";
import { copyToWorkspace, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { resolveInside } from "../../files/workspace/workspace-path.ts";
import type { LocalAttachment, TurnOutput } from "./agent-runtime.ts";

/** Workspace folder for attachments that an agent does not accept within a prompt. */
const FOLDER = "attachments";
const NAME_UNITS = 100;

/**
 * Stores an attachment as a new file of the workspace.
 *
 * @param root absolute path of the workspace
 * @returns the path relative to the workspace, and the size in bytes
 */
export async function storeAttachment(
  attachment: InlineAttachment | LocalAttachment,
  root: string,
  output: Pick<TurnOutput, "wroteFile">,
): Promise<{ path: string; size: number }> {
  const path = await freePath(root, fileName(attachment.name));
  let size: number;
  if ("data" in attachment) {
    const bytes = Buffer.from(attachment.data, "base64");
    size = bytes.length;
    await writeWorkspaceFile(root, path, bytes);
  } else {
    size = attachment.size;
    await copyToWorkspace(root, path, attachment.path);
  }
  await output.wroteFile(path);
  return { path, size };
}

/** Converts an attachment's name to a safe file name, without folders, leading dots and control characters. */
function fileName(name: string): string {
  const base = name.slice(name.lastIndexOf("/") + 1).replace(/[^\p{L}\p{M}\p{N}._ -]/gu, "_");
  const visible = base.replace(/^\.+/, "").slice(-NAME_UNITS).toWellFormed().replaceAll("\uFFFD", "").trim();
  return visible === "" ? "file" : visible;
}

async function freePath(root: string, name: string): Promise<string> {
  const { name: stem, ext } = posix.parse(name);
  for (let number = 1; ; number++) {
    const path = `${FOLDER}/${number === 1 ? name : `${stem}-${number}${ext}`}`;
    if ((await resolveInside(root, path)) === null) return path;
  }
}
