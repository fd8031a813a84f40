import { GatewayError } from "../../../core/request/gateway-error.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import { excerptOf, withNote } from "../tools/result-text.ts";
import { ToolFailure } from "../tools/tool.ts";
import type { WorkspaceFiles } from "../tools/workspace-files.ts";

export const INSTRUCTIONS_FILE = "AGENTS.md";
/** Maximum length of the file within the instructions, in UTF-16 units. The model reads the rest with its tools. */
const MAX_FILE_UNITS = 32_000;

const REPOSITORY_INTRODUCTION = `The workspace has rules for agents in ${INSTRUCTIONS_FILE}. Follow them, unless people ask for something else. Folders may have
their own ${INSTRUCTIONS_FILE}, which you receive with the first result of a tool that works in them: the nearest one takes precedence.`;

/**
 * Returns the instructions from `AGENTS.md` at the root of a workspace. Empty if it has no such text file.
 *
 * @param contextTokens number of tokens that the model can read; the file takes about an eighth of them at most
 */
export async function repositoryInstructions(files: WorkspaceFiles, contextTokens: number, signal: AbortSignal): Promise<string> {
  const content = await instructionsIn(INSTRUCTIONS_FILE, { files, contextTokens, signal });
  return content === "" ? "" : `${REPOSITORY_INTRODUCTION}\n\n${content}`;
}

export interface InstructionSource {
  readonly files: WorkspaceFiles;
  /** Number of tokens that the model can read. */
  readonly contextTokens: number;
  readonly signal: AbortSignal;
}

/** Returns a file with instructions as a model receives it. Empty if there is no such text file. */
export async function instructionsIn(path: string, { files, contextTokens, signal }: InstructionSource): Promise<string> {
  let text: string;
  try {
    text = (await files.read(path, signal))?.text ?? "";
  } catch (error) {
    if (error instanceof GatewayError && error.code === "FILE_TOO_LARGE")
      return `${path} is very large. Read its beginning with a command.`;
    // The file is binary or a link out of the workspace, or the editor cannot read it.
    if (signal.aborted || error instanceof ToolFailure || error instanceof GatewayError || error instanceof AgentError) return "";
    throw error;
  }
  if (text.trim() === "") return "";
  const excerpt = excerptOf(text, 1, Number.POSITIVE_INFINITY, Math.min(MAX_FILE_UNITS, Math.floor(contextTokens / 2)));
  return `<file name=${JSON.stringify(path)}>\n${withNote(excerpt.text, excerpt.note).trimEnd()}\n</file>`;
}
