import { posix } from "node:path";
import type { ModelMessage } from "ai";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { fieldsOf } from "../../core/util/objects.ts";
import type { ExtractedText } from "../../files/documents/extracted-text.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import { ATTACHMENTS_FOLDER } from "../runtime/store-attachment.ts";
import type { ToolGroup } from "./create-tools.ts";
import { documentNotes, excerptOf, withNote } from "./tools/result-text.ts";
import { ToolFailure } from "./tools/tool.ts";
import type { ToolCall } from "./tools/tool-set.ts";
import type { WorkspaceFiles } from "./tools/workspace-files.ts";

const CONVERSATION_INSTRUCTIONS =
  "You are an assistant in a conversation that several people may follow. They read your answer while you write it, as Markdown.";

const FILE_INSTRUCTIONS = `You have tools for the files of a workspace. Use them to do what people ask for, instead of telling them what to do. Paths are
relative to the workspace. Read a file before you change it, and change only what the task needs. Attached files are in the folder
"${ATTACHMENTS_FOLDER}".`;

const COMMAND_INSTRUCTIONS = "After a change, run the project's tests or the program if there is a quick way to do so.";

const ANSWER_INSTRUCTIONS = "When you are done, say in a few sentences what you did, and what is left to do.";

const INSTRUCTIONS_FILE = "AGENTS.md";
/** Maximum length of the file within the instructions, in UTF-16 units. The model reads the rest with its tools. */
const MAX_FILE_UNITS = 32_000;

const REPOSITORY_INTRODUCTION = `The workspace has rules for agents in ${INSTRUCTIONS_FILE}. Follow them, unless people ask for something else. Folders may have
their own ${INSTRUCTIONS_FILE}, which you receive with the first result of a tool that works in them: the nearest one takes precedence.`;

/** Maximum number of folders that are examined for one call. */
const MAX_FOLDERS = 50;
/** Words of a command line that may be paths: the folder of `cd` or `-C`, and words with a slash. */
const COMMAND_PATHS = /(?<=(?:\bcd|\s-C) ["']?)[^\s"';&|<>()=]+|(?<![^\s"';&|<>()=])[^\s"';&|<>()=/]*\/[^\s"';&|<>()=]*/g;
/** Instructions of dependencies are meant for their own developers. */
const DEPENDENCY_FOLDER = "node_modules";

/** Returns the instructions of the gateway for a model with these tools. */
export function gatewayInstructions(groups: readonly ToolGroup[]): string {
  const parts = groups.includes("files")
    ? [CONVERSATION_INSTRUCTIONS, FILE_INSTRUCTIONS, ...(groups.includes("run") ? [COMMAND_INSTRUCTIONS] : []), ANSWER_INSTRUCTIONS]
    : [CONVERSATION_INSTRUCTIONS];
  return parts.join("\n\n");
}

/**
 * Returns the instructions from `AGENTS.md` at the root of a workspace. Empty if it has no such text file.
 *
 * @param contextTokens number of tokens that the model can read; the file takes about an eighth of them at most
 */
export async function repositoryInstructions(files: WorkspaceFiles, contextTokens: number, signal: AbortSignal): Promise<string> {
  const content = await instructionsIn(INSTRUCTIONS_FILE, { files, contextTokens, signal });
  return content === "" ? "" : `${REPOSITORY_INTRODUCTION}\n\n${content}`;
}

interface InstructionSource {
  readonly files: WorkspaceFiles;
  /** Number of tokens that the model can read. */
  readonly contextTokens: number;
  readonly signal: AbortSignal;
}

/** Returns a file with instructions as a model receives it. Empty if there is no such text file. */
async function instructionsIn(path: string, { files, contextTokens, signal }: InstructionSource): Promise<string> {
  let extracted: ExtractedText | null;
  try {
    extracted = await files.extract(path, signal);
  } catch (error) {
    // The file is binary or a symlink out of the workspace, or the editor cannot read it.
    if (signal.aborted || error instanceof ToolFailure || error instanceof GatewayError || error instanceof AgentError) return "";
    throw error;
  }
  if (extracted === null || extracted.text.trim() === "") return "";
  const excerpt = excerptOf(extracted.text, 1, Number.POSITIVE_INFINITY, Math.min(MAX_FILE_UNITS, Math.floor(contextTokens / 2)));
  const note = `${excerpt.note} ${documentNotes(extracted)}`.trim();
  return `<file name=${JSON.stringify(path)}>\n${withNote(excerpt.text, note).trimEnd()}\n</file>`;
}

/**
 * Returns the `AGENTS.md` files of the folders that a tool call works in, outermost first, without the one at the root. Each is returned
 * once, and again after a compaction has removed it from the conversation.
 *
 * @param known the conversation so far
 */
export async function folderInstructions(call: ToolCall, known: readonly ModelMessage[], source: InstructionSource): Promise<string> {
  const { files } = source;
  const folders = new Set(toolCallPaths(call).flatMap((path) => foldersTo(path, source)));
  const found: string[] = [];
  for (const folder of [...folders].slice(0, MAX_FOLDERS)) {
    const path = `${folder}/${INSTRUCTIONS_FILE}`;
    // The path may lead through a file or out of the workspace. An unreadable file must not fail the turn.
    const content = await statWorkspaceEntry(files.root, path)
      .then((entry) => (entry === null ? "" : instructionsIn(path, source)))
      .catch(() => "");
    const instructions = `Rules for the files in ${folder}/. Follow them, unless people ask for something else:\n${content}`;
    if (content !== "" && !known.some((message) => hasResultWith(message, instructions))) found.push(instructions);
  }
  return found.join("\n\n");
}

function toolCallPaths({ input }: ToolCall): string[] {
  const { path, folder, command } = fieldsOf(input);
  const base = typeof folder === "string" ? folder : ".";
  const words = typeof command === "string" ? (command.match(COMMAND_PATHS) ?? []).slice(0, MAX_FOLDERS) : [];
  return [
    base,
    ...(typeof path === "string" ? [path] : []),
    ...words.map((word) => (posix.isAbsolute(word) ? word : posix.join(base, word))),
  ];
}

/** Returns a path and the folders above it, relative to the workspace; none if it is outside. */
function foldersTo(path: string, { files }: InstructionSource): string[] {
  let names: string[];
  try {
    names = files.locate(path).split("/", MAX_FOLDERS);
  } catch {
    return [];
  }
  const end = names.findIndex((name) => name === "" || name === DEPENDENCY_FOLDER);
  return (end === -1 ? names : names.slice(0, end)).map((_, index) => names.slice(0, index + 1).join("/"));
}

function hasResultWith({ role, content }: ModelMessage, text: string): boolean {
  return (
    role === "tool" &&
    content.some((part) => part.type === "tool-result" && "value" in part.output && String(part.output.value).includes(text))
  );
}
