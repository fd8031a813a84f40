import { posix } from "node:path";
import type { ModelMessage } from "ai";
import { isRecord } from "../../../core/util/is-record.ts";
import { statWorkspaceEntry } from "../../../files/workspace/workspace.ts";
import type { ToolCall } from "../tools/tool-set.ts";
import { INSTRUCTIONS_FILE, type InstructionSource, instructionsIn } from "./repository-instructions.ts";

/** Maximum number of folders that are examined for one call. */
const MAX_FOLDERS = 50;
/** Words of a command line that may be paths: the folder of `cd` or `-C`, and words with a slash. */
const COMMAND_PATHS = /(?<=(?:\bcd|\s-C) ["']?)[^\s"';&|<>()=]+|(?<![^\s"';&|<>()=])[^\s"';&|<>()=/]*\/[^\s"';&|<>()=]*/g;
/** Instructions of dependencies are meant for their own developers. */
const DEPENDENCY_FOLDER = "node_modules";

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
  const { path, folder, command } = isRecord(input) ? input : {};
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
