import { GatewayError } from "../../core/request/gateway-error.ts";
import { type Download, openDownload } from "../../files/workspace/download.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";

/**
 * Opens a file for a preview. Hidden files such as `.env` and `.git` are left out, because a page can send elsewhere what it has read.
 *
 * @throws GatewayError FORBIDDEN, and those of `openDownload`
 */
export async function openPreviewFile(workspace: string, path: string, closed: AbortSignal): Promise<Download> {
  if (/(?:^|\/)\./.test(normalizePath(path))) throw new GatewayError("FORBIDDEN", "Previews do not show hidden files and folders.");
  return openDownload(workspace, path, closed);
}
