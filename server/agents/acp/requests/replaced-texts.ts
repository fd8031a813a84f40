import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ToolContent } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { readWorkspaceFile } from "../../../files/workspace/workspace.ts";
import { relativeToWorkspace } from "../../../files/workspace/workspace-path.ts";

/** Stands for the content of a file that is binary or too large. */
const NOT_SHOWN = "[… the present content, which cannot be shown …]\n";

/**
 * Adds the present text to the diffs that would replace a file of the workspace. Claude Code describes each such write as a new file.
 *
 * @param root absolute path of the workspace
 */
export async function withReplacedTexts(root: string, content: readonly ToolContent[]): Promise<ToolContent[]> {
  const blocks: ToolContent[] = [];
  let room: number = LIMITS.fileBytes;
  for (const block of content) {
    if (block.type === "diff" && block.oldText === null) {
      const oldText = await presentText(root, block.path, room);
      room -= oldText?.length ?? 0;
      blocks.push({ ...block, oldText });
    } else blocks.push(block);
  }
  return blocks;
}

/** Returns null if the workspace has no readable file at a path. */
async function presentText(root: string, path: string, room: number): Promise<string | null> {
  try {
    const { content, encoding } = await readWorkspaceFile(root, relativeToWorkspace(root, path));
    return encoding === "utf8" && content.length <= room ? content : NOT_SHOWN;
  } catch (error) {
    return error instanceof GatewayError && error.code === "FILE_TOO_LARGE" ? NOT_SHOWN : null;
  }
}
