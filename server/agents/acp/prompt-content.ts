import { readFile, stat } from "node:fs/promises";
import { posix } from "node:path";
import { pathToFileURL } from "node:url";
import type { ContentBlock, PromptCapabilities } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { InlineAttachment } from "../../../generated/gateway/types.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { AgentError, type LocalAttachment, type TurnInput, type TurnOutput } from "../runtime/agent-runtime.ts";
import { storeAttachment } from "../runtime/store-attachment.ts";

/** Maximum size of all stored files that are sent within a prompt, in base64 characters. The others are files of the workspace. */
const PROMPT_UNITS = LIMITS.frameBytes;

/**
 * Converts the input of a turn to a prompt: the text, then each attachment in the best form that the agent supports.
 *
 * @param root absolute path of the workspace
 * @throws AgentError FILE_NOT_FOUND if the content of an attachment is missing
 */
export async function promptContent(
  { text, attachments }: TurnInput,
  capabilities: PromptCapabilities,
  root: string,
  output: TurnOutput,
): Promise<ContentBlock[]> {
  const blocks: ContentBlock[] = [{ type: "text", text }];
  let room = PROMPT_UNITS;
  for (const attachment of attachments) {
    let block: ContentBlock | null = null;
    if ("data" in attachment) {
      block = withinPrompt(attachment, capabilities);
    } else if (!(await isFile(attachment.path))) {
      throw new AgentError({ code: "FILE_NOT_FOUND", message: `The attachment "${attachment.name}" no longer exists.` });
    } else if (Math.ceil(attachment.size / 3) * 4 <= room && isTaken(attachment, capabilities)) {
      const { name, mimeType, path } = attachment;
      const data = await readFile(path, "base64");
      room -= data.length;
      block = withinPrompt({ name, mimeType, data }, capabilities);
    }
    blocks.push(block ?? (await asFile(attachment, root, output)));
  }
  return blocks;
}

function withinPrompt(attachment: InlineAttachment, capabilities: PromptCapabilities): ContentBlock | null {
  return asMedia(attachment, capabilities) ?? asResource(attachment, capabilities);
}

async function isFile(path: string): Promise<boolean> {
  return (await stat(path).catch(nullIfMissing))?.isFile() ?? false;
}

/** Whether the agent accepts a file within a prompt. */
function isTaken({ name, mimeType }: LocalAttachment, capabilities: PromptCapabilities): boolean {
  return withinPrompt({ name, mimeType, data: "" }, capabilities) !== null;
}

function asMedia({ mimeType, data }: InlineAttachment, { image, audio }: PromptCapabilities): ContentBlock | null {
  if (image === true && mimeType.startsWith("image/")) return { type: "image", mimeType, data };
  if (audio === true && mimeType.startsWith("audio/")) return { type: "audio", mimeType, data };
  return null;
}

function asResource({ name, mimeType, data }: InlineAttachment, { embeddedContext }: PromptCapabilities): ContentBlock | null {
  if (embeddedContext !== true) return null;
  const uri = `attachment:///${encodeURIComponent(name)}`;
  const text = textOf(data);
  return { type: "resource", resource: text === null ? { uri, mimeType, blob: data } : { uri, mimeType, text } };
}

/** Decodes text. Returns null if the data is binary. */
function textOf(base64: string): string | null {
  const bytes = Buffer.from(base64, "base64");
  if (bytes.includes(0)) return null;
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

async function asFile(attachment: InlineAttachment | LocalAttachment, root: string, output: TurnOutput): Promise<ContentBlock> {
  const { name, mimeType } = attachment;
  const { path, size } = await storeAttachment(attachment, root, output);
  return { type: "resource_link", name, mimeType, size, uri: pathToFileURL(posix.join(root, path)).href };
}
