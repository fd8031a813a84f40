import { ATTACHMENTS_FOLDER } from "../../runtime/store-attachment.ts";
import type { ToolGroup } from "../create-tools.ts";

const CONVERSATION_INSTRUCTIONS =
  "You are an assistant in a conversation that several people may follow. They read your answer while you write it, as Markdown.";

const FILE_INSTRUCTIONS = `You have tools for the files of a workspace. Use them to do what people ask for, instead of telling them what to do. Paths are
relative to the workspace. Read a file before you change it, and change only what the task needs. Attached files are in the folder
"${ATTACHMENTS_FOLDER}".`;

const COMMAND_INSTRUCTIONS = "After a change, run the project's tests or the program if there is a quick way to do so.";

const ANSWER_INSTRUCTIONS = "When you are done, say in a few sentences what you did, and what is left to do.";

/** Returns the instructions of the gateway for a model with these tools. */
export function gatewayInstructions(groups: readonly ToolGroup[]): string {
  const parts = groups.includes("files")
    ? [CONVERSATION_INSTRUCTIONS, FILE_INSTRUCTIONS, ...(groups.includes("run") ? [COMMAND_INSTRUCTIONS] : []), ANSWER_INSTRUCTIONS]
    : [CONVERSATION_INSTRUCTIONS];
  return parts.join("\n\n");
}
