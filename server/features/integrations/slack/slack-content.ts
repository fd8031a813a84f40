import { type Fields, isRecord, objectsIn } from "../../../core/util/objects.ts";
import { excerpt } from "../../../core/util/text.ts";
import type { IncomingFile } from "../conversations/channel.ts";
import { linkText, markupText } from "./slack-markup.ts";

/** A message in a conversation of Slack, as events and `conversations.replies` have it. */
export interface SlackText {
  readonly ts: string;
  readonly thread_ts?: string;
  readonly user?: string;
  readonly bot_id?: string;
  readonly subtype?: string;
  readonly username?: unknown;
  readonly bot_profile?: unknown;
  readonly text?: unknown;
  readonly blocks?: unknown;
  readonly attachments?: unknown;
  readonly files?: unknown;
  readonly metadata?: unknown;
}

/** Everything that a message shows. */
export interface SlackContent {
  readonly text: string;
  readonly files: readonly IncomingFile[];
}

/** Maximum length of the attachments of a message as text, in characters. */
const ATTACHED_TEXT = 40_000;
/** Maximum depth of blocks within blocks, and of messages within forwarded messages. */
const DEPTH = 20;
/** Fields in which blocks and their elements have text or other elements, in the order in which Slack shows them. */
const PARTS = ["title", "subtitle", "label", "text", "body", "description", "fields", "elements", "child_blocks", "accessory"];
/** Elements whose parts form one line. */
const LINES = new Set<unknown>(["rich_text_section", "rich_text_quote", "rich_text_preformatted"]);

/** Whether a program has sent a message. */
export function isByProgram({ user, bot_id: program, subtype }: SlackText): boolean {
  return typeof user !== "string" || typeof program === "string" || subtype === "bot_message";
}

/**
 * Reads a message: its text and blocks, its attachments and forwarded messages as quotations, and all files of these. Pure.
 *
 * @param botId user ID of the bot
 */
export function messageContent(message: SlackText, botId: string): SlackContent {
  const text = markupText(message.text, botId);
  // The rich text of a person is the same as their text. The text of a program may be only a summary for notifications.
  const isRepeated = ({ type }: Fields) => type === "rich_text" && text !== "" && !isByProgram(message);
  const blocks = objectsIn(message.blocks).filter((block) => !isRepeated(block));
  const attached = excerpt(attachmentsText(message.attachments, botId, 0), ATTACHED_TEXT);
  return { text: joined([merged(text, blockText(blocks, botId, 0)), attached], "\n\n"), files: filesOf({ ...message }, 0) };
}

function attachmentsText(attachments: unknown, botId: string, depth: number): string {
  if (depth > DEPTH) return "";
  const quotations = objectsIn(attachments).map((attachment) => {
    const text = attachmentText(attachment, botId, depth);
    return text === "" ? "" : `${headingOf(attachment)}:\n> ${text.replaceAll("\n", "\n> ")}`;
  });
  return joined(quotations, "\n\n");
}

function headingOf({ is_share: isShared, is_msg_unfurl: isLinked, from_url: url }: Fields): string {
  if (isShared !== true && isLinked !== true) return "Attachment";
  return linkText("Forwarded message", stringOf(url));
}

function attachmentText(attachment: Fields, botId: string, depth: number): string {
  const field = (name: string) => markupText(attachment[name], botId);
  const originals = objectsIn(attachment["message_blocks"]).flatMap(({ message }) => objectsIn([message]));
  const original = originals.flatMap(({ blocks }) => objectsIn(blocks)).filter(({ type }) => type !== "rich_text" || field("text") === "");
  const content = joined([
    field("pretext"),
    linkText(field("title"), stringOf(attachment["title_link"])),
    merged(field("text"), blockText(original, botId, 0)),
    ...objectsIn(attachment["fields"]).map(({ title, value }) =>
      joined([markupText(title, botId), markupText(stringOf(value), botId)], ": "),
    ),
    blockText(attachment["blocks"], botId, 0),
    blockText(attachment["actions"], botId, 0),
    stringOf(attachment["image_url"]),
    attachmentsText(attachment["attachments"], botId, depth + 1),
  ]);
  const author = field("author_name") || field("author_subname");
  return joined([author === "" ? "" : `From ${author}`, content || field("fallback"), field("footer")]);
}

/** Returns the text of blocks or their elements. Kinds that are not known are read by the names of their fields. */
function blockText(block: unknown, botId: string, depth: number): string {
  if (typeof block === "string") return block;
  if (depth > DEPTH) return "";
  const inner = (part: unknown) => blockText(part, botId, depth + 1);
  if (Array.isArray(block)) return joined(block.map(inner));
  if (!isRecord(block)) return "";
  const { type, text, url, elements, rows } = block;
  const children: unknown[] = Array.isArray(elements) ? elements : [];
  if (LINES.has(type)) return children.map(inner).join("").trim();
  switch (type) {
    case "mrkdwn":
      return markupText(text, botId);
    case "user":
      return block["user_id"] === botId ? "" : `@${stringOf(block["user_id"])}`;
    case "usergroup":
      return `@${stringOf(block["usergroup_id"])}`;
    case "broadcast":
      return `@${stringOf(block["range"])}`;
    case "channel":
      return `#${stringOf(block["channel_id"])}`;
    case "emoji":
      return `:${stringOf(block["name"])}:`;
    case "date":
      return stringOf(block["fallback"] ?? block["timestamp"]);
    case "image":
      return linkText(joined([inner(block["title"]), stringOf(block["alt_text"])], ": "), stringOf(block["image_url"]));
    case "rich_text_list":
      return joined(children.map((item) => `- ${inner(item)}`));
    case "table":
      return joined((Array.isArray(rows) ? rows : []).map((row: unknown) => objectsIn(row).map(inner).join(" | ")));
    default:
      return linkText(joined(PARTS.map((name) => inner(block[name]))), stringOf(url));
  }
}

/** In channels that are shared with other companies, Slack names only the ID of a file. A deleted file has no address either. */
function filesOf({ files, attachments }: Fields, depth: number): IncomingFile[] {
  const own = objectsIn(files).map(({ id, name, title, mimetype: mimeType, url_private: url }) => ({
    name: stringOf(name) || stringOf(title) || "file",
    mimeType: stringOf(mimeType) || "application/octet-stream",
    url: stringOf(url),
    ...(typeof id === "string" && typeof url !== "string" ? { id } : {}),
  }));
  return depth > DEPTH ? own : [...own, ...objectsIn(attachments).flatMap((attachment) => filesOf(attachment, depth + 1))];
}

/** Reads a file as `files.info` returns it. Pure. */
export function fileOf(file: unknown): IncomingFile | undefined {
  return filesOf({ files: [file] }, 0)[0];
}

/** Returns a summary and the details, or one of them if it contains the other. */
function merged(summary: string, details: string): string {
  if (details.includes(summary)) return details;
  return summary.includes(details) ? summary : `${summary}\n${details}`;
}

function joined(texts: readonly string[], separator = "\n"): string {
  return texts.filter((text) => text !== "").join(separator);
}

function stringOf(value: unknown): string {
  return typeof value === "string" || typeof value === "number" ? String(value) : "";
}
