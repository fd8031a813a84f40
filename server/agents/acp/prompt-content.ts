import { readFile, stat } from "node:fs/promises";
import { posix } from "node:path";
import { pathToFileURL } from "node:url";
import type { ContentBlock, PromptCapabilities } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { InlineAttachment } from "../../../generated/gateway/types.ts";
import { decodeUnicode } from "../../../packages/text-files/decode-text.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { KnownAgent } from "../known-agents.ts";
import { AgentError, type LocalAttachment, type TurnInput, type TurnOutput } from "../runtime/agent-runtime.ts";
import { IMAGE_TYPES } from "../runtime/image-types.ts";
import { storeAttachment } from "../runtime/store-attachment.ts";

/** Maximum size of all uploaded images and audio within a prompt, in base64 characters. */
const MAX_MEDIA_UNITS = LIMITS.frameBytes;
/** Maximum size of a text within a prompt, in bytes. A larger one would fill the context of the model. */
const MAX_TEXT_BYTES = 256 * 1024;

/**
 * Converts the input of a turn to a prompt: the text, then a block for each attachment. Every attachment becomes a file of the workspace.
 * The prompt also contains images, audio and short texts if the agent accepts them.
 *
 * @param root absolute path of the workspace
 * @param supportFolder receives the attachments in place of the workspace
 * @throws AgentError FILE_NOT_FOUND if the content of an attachment is missing
 */
export async function promptContent(
  { text, attachments }: TurnInput,
  capabilities: PromptCapabilities,
  root: string,
  output: TurnOutput,
  supportFolder?: string,
): Promise<ContentBlock[]> {
  const blocks: ContentBlock[] = [{ type: "text", text }];
  let room = MAX_MEDIA_UNITS;
  for (const attachment of attachments) {
    const { name, mimeType } = attachment;
    if ("path" in attachment && !(await isFile(attachment.path))) {
      throw new AgentError({ code: "FILE_NOT_FOUND", message: `The attachment "${name}" no longer exists.` });
    }
    const { path, size } = await storeAttachment(attachment, supportFolder ?? root, supportFolder === undefined ? output : null);
    const location = posix.join(supportFolder ?? root, path);
    const uri = pathToFileURL(location).href;
    const type = mediaType(mimeType, capabilities);
    const units = "data" in attachment ? 0 : Math.ceil(size / 3) * 4;
    if (type !== null && units <= room) {
      room -= units;
      const data = await attachmentBase64(attachment);
      blocks.push(type === "image" ? { type, mimeType, data, uri } : { type, mimeType, data });
    } else if (capabilities.embeddedContext === true) {
      const isEmbedded = size <= MAX_TEXT_BYTES && mimeType !== "application/pdf";
      const content = isEmbedded ? decodeUnicode(Buffer.from(await attachmentBase64(attachment), "base64")) : null;
      blocks.push(
        content === null
          ? fileNote(supportFolder === undefined ? path : location)
          : { type: "resource", resource: { uri, mimeType, text: content } },
      );
    } else {
      blocks.push({ type: "resource_link", name, mimeType, size, uri });
    }
  }
  return blocks;
}

/**
 * Names a file in words. An agent that embeds context may also embed the target of a link, and models reject most formats. Some agents
 * do not decode the URI of a link either, or join blocks of text without a separator.
 */
function fileNote(path: string): ContentBlock {
  const place = posix.isAbsolute(path) ? "" : ", in the working directory";
  return { type: "text", text: `\n\nAttached file${place}: ${path}\n`, annotations: { audience: ["assistant"] } };
}

async function isFile(path: string): Promise<boolean> {
  return (await stat(path).catch(nullIfMissing))?.isFile() ?? false;
}

/** Returns the type of block in which the agent accepts a file as media; null if there is none. */
function mediaType(mimeType: string, { image, audio }: PromptCapabilities): "image" | "audio" | null {
  if (image === true && IMAGE_TYPES.has(mimeType)) return "image";
  return audio === true && mimeType.startsWith("audio/") ? "audio" : null;
}

/** Returns the content of an attachment in base64. */
async function attachmentBase64(attachment: InlineAttachment | LocalAttachment): Promise<string> {
  return "data" in attachment ? attachment.data : readFile(attachment.path, "base64");
}

/** Returns the name of the slash command with which a prompt starts; undefined if there is none. Pure. */
export function slashCommandOf(text: string): string | undefined {
  return /^\s*\/([^\s/]+)(?:\s|$)/.exec(text)?.[1];
}

/** Moves the command at the start of a prompt to its end. Resources become text, because an agent would append them. Pure. */
export function withCommandLast(prompt: readonly ContentBlock[]): ContentBlock[] {
  return withResourcesAsText([...prompt.slice(1), ...prompt.slice(0, 1)]);
}

/** Converts the resources of a prompt to text, if the agent would otherwise discard its images and audio. Pure. */
export function withMediaKept(prompt: ContentBlock[], known: KnownAgent | undefined): ContentBlock[] {
  const hasMedia = prompt.some(({ type }) => type === "image" || type === "audio");
  return hasMedia && known?.discardsMediaBesideResources ? withResourcesAsText(prompt) : prompt;
}

function withResourcesAsText(prompt: readonly ContentBlock[]): ContentBlock[] {
  return prompt.map((block) =>
    block.type === "resource" && "text" in block.resource
      ? { type: "text", text: `<context ref="${block.resource.uri}">\n${block.resource.text}\n</context>` }
      : block,
  );
}

/**
 * Rejects a command that clears the agent's conversation. Its next process would reopen the cleared one, and lose all later turns.
 *
 * @throws AgentError AGENT_FAILED
 */
export function rejectClearCommand(text: string, known: KnownAgent | undefined): void {
  const command = slashCommandOf(text);
  if (command === undefined || !known?.clearCommands?.includes(command)) return;
  throw new AgentError({
    code: "AGENT_FAILED",
    message: `This agent does not support the command "${command}" in a session. Start a new conversation instead, for example with: diminuendo sessions clear`,
  });
}
