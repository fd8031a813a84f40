import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import type { ToolKind } from "../../../../../generated/gateway/types.ts";
import { hasMoreValues, parsedJson } from "../../../../core/util/json.ts";
import { fieldsOf, isRecord } from "../../../../core/util/objects.ts";
import { Canvas } from "./chatgpt-canvas.ts";
import { resolveMarks, withoutPrivateCharacters } from "./chatgpt-marks.ts";
import {
  branchTo,
  type Conversation,
  type FilePart,
  type Json,
  listIn,
  type Message,
  OMITTED,
  type OmitParts,
  type Part,
  paragraphs,
  parseTime,
  textIn,
  unknownType,
} from "./conversation.ts";
import { Documents } from "./documents.ts";
import { PythonPatterns } from "./python-patterns.ts";

/** Titles and kinds of ChatGPT's tools, by the start of their names. */
const TOOLS: ReadonlyMap<string, readonly [string, ToolKind]> = new Map([
  ["web", ["Search the web", "search"]],
  ["browser", ["Browse the web", "fetch"]],
  ["file_search", ["Read attached files", "read"]],
  ["myfiles_browser", ["Read attached files", "read"]],
  ["python", ["Run Python", "execute"]],
  ["python_user_visible", ["Run Python", "execute"]],
  ["container", ["Run a command", "execute"]],
  ["canmore", ["Canvas", "edit"]],
  ["bio", ["Update memory", "other"]],
  ["dalle", ["Create an image", "other"]],
  ["image_gen", ["Create an image", "other"]],
  ["t2uay3k", ["Create an image", "other"]],
]);
/** The first reasoning models wrote their thoughts as this tool. */
const REASONING_TOOL = "a8km123";

/** Fields that hold the text of the content types without parts: code, output, errors, quotes and pages. */
const TEXT_FIELDS = ["title", "url", "text", "result", "content"];

/** Reads a conversation of ChatGPT's export: a tree of messages, of which one branch is shown. */
export function chatGptConversation(json: Json, omit: OmitParts, patterns = new PythonPatterns()): Conversation {
  const nodes = new Map(Object.entries(fieldsOf(json["mapping"])).map(([id, node]) => [id, fieldsOf(node)]));
  const leaf = nodes.get(textIn(json["current_node"])) ?? newestLeaf(nodes);
  const branch = leaf === undefined ? [] : branchTo(leaf, (node) => nodes.get(textIn(node["parent"])));
  const hasMessage = (node: Json) => node["message"] !== null && node["message"] !== undefined;
  const shown = branch.filter(hasMessage).map((node) => fieldsOf(node["message"]));
  omit(OMITTED.branches, [...nodes.values()].filter(hasMessage).length - shown.length);
  return {
    product: "chatgpt",
    id: textIn(json["conversation_id"]) || textIn(json["id"]) || null,
    title: textIn(json["title"]),
    createdAt: parseTime(json["create_time"]),
    updatedAt: parseTime(json["update_time"]),
    isArchived: json["is_archived"] === true,
    messages: chatGptMessages(shown, new Canvas(new Documents(omit), patterns), omit),
  };
}

function newestLeaf(nodes: ReadonlyMap<string, Json>): Json | undefined {
  const parents = new Set([...nodes.values()].map((node) => node["parent"]));
  const leaves = [...nodes].flatMap(([id, node]) => (parents.has(id) ? [] : [node]));
  const time = (node: Json) => parseTime(fieldsOf(node["message"])["create_time"]) ?? 0;
  return leaves.sort((one, other) => time(one) - time(other)).at(-1);
}

/** A message, with the replies of the tool that it calls. */
interface Step {
  readonly message: Json;
  /** Name of the tool; empty if the message is not a call. */
  readonly tool: string;
  /** They include the message if the export lacks the call. */
  readonly replies: Json[];
}

/** Converts the messages of a branch, oldest first. */
function chatGptMessages(branch: readonly Json[], canvas: Canvas, omit: OmitParts): Message[] {
  return stepsOf(branch).flatMap((step) => {
    const { message, tool } = step;
    const parts = tool === "" ? messageParts(message, canvas, omit) : toolParts(step, canvas, omit);
    const side = authorRole(message) === "user" ? "user" : "agent";
    return parts.length === 0 ? [] : { side, parts, documents: canvas.takeChanged(omit), time: parseTime(message["create_time"]) };
  });
}

function stepsOf(branch: readonly Json[]): Step[] {
  const steps: Step[] = [];
  let open: Step | undefined;
  for (const message of branch) {
    const isReply = authorRole(message) === "tool";
    const tool = toolName(message);
    if (isReply && open !== undefined && toolFamily(open.tool) === toolFamily(tool)) open.replies.push(message);
    else {
      steps.push({ message, tool, replies: isReply ? [message] : [] });
      if (tool !== "") open = steps.at(-1);
      else if (authorRole(message) === "user") open = undefined;
    }
  }
  return steps;
}

function messageParts(message: Json, canvas: Canvas, omit: OmitParts): Part[] {
  const [role, type, metadata] = [authorRole(message), contentType(message), messageMetadata(message)];
  const created = canvas.note(fieldsOf(metadata["canvas"]));
  if (isHidden(message) || !["user", "assistant", "tool"].includes(role) || type.endsWith("_editable_context")) {
    omit(OMITTED.hidden);
    return [];
  }
  const { text, files } = messageContent(message, omit);
  if (role === "user") {
    const pasted = created.map(({ path, newText }): Part => ({ type: "file", name: path, bytes: Buffer.from(newText) }));
    const quote = textIn(metadata["targeted_reply"]).replace(/^(?=.)/gm, "> ");
    return [{ type: "text", text: paragraphs([quote, text]) }, ...files, ...pasted];
  }
  // These links lead to files that ChatGPT's programs wrote.
  omit(OMITTED.files, text.match(/\]\(sandbox:/g)?.length ?? 0);
  const isReasoning = role === "tool" || type === "thoughts" || type === "reasoning_recap";
  return [{ type: isReasoning ? "reasoning" : "text", text: resolveMarks(text, metadata, omit) }, ...files];
}

function toolParts({ message, tool: name, replies }: Step, canvas: Canvas, omit: OmitParts): Part[] {
  const input = message === replies[0] ? null : toolInput(messageContent(message, omit).text);
  const contents = replies.map((reply) => messageContent(reply, omit));
  const text = withoutPrivateCharacters(
    paragraphs([...contents.map((content) => content.text), ...replies.map(messageMetadata).flatMap(searchResults)]),
  );
  const files = new Map(contents.flatMap((content) => content.files).map((file) => [file.id, file]));
  if (input === null && text === "") return [...files.values()];
  const isError = replies.length > 0 && replies.every(hasFailed);
  const diffs = isError ? [] : canvas.apply(name, fieldsOf(input), fieldsOf(messageMetadata(replies[0] ?? {})["canvas"]));
  // The answer was interrupted, or ChatGPT has redacted the call.
  if (!isError && toolFamily(name) === "canmore" && !isRecord(input)) omit(OMITTED.edits);
  const paths = diffs.map(({ path }) => path);
  const [label = name, kind] = TOOLS.get(toolFamily(name)) ?? [];
  const result = { text, isError, diffs, time: parseTime(replies.at(-1)?.["create_time"]) };
  // ChatGPT shows images and charts as a part of the answer.
  return [{ type: "tool", name, title: [label, ...paths].join(": "), kind, input, paths, result }, ...files.values()];
}

function toolInput(text: string): unknown {
  const json = text.trimStart().startsWith("{") && !hasMoreValues([text], LIMITS.archiveItems) ? parsedJson(text) : undefined;
  return isRecord(json) ? json : text;
}

function hasFailed(reply: Json): boolean {
  const { canvas, aggregate_result } = messageMetadata(reply);
  return (
    contentType(reply) === "system_error" ||
    fieldsOf(canvas)["is_failure"] === true ||
    textIn(fieldsOf(aggregate_result)["status"]).startsWith("failed")
  );
}

function toolName(message: Json): string {
  const role = authorRole(message);
  if (role === "assistant") return message["recipient"] === "all" ? "" : textIn(message["recipient"]);
  const name = textIn(fieldsOf(message["author"])["name"]) || "tool";
  return role === "tool" && name !== REASONING_TOOL ? name : "";
}

function toolFamily(tool: string): string {
  return tool.split(".", 1)[0] ?? "";
}

function isHidden(message: Json): boolean {
  return messageMetadata(message)["is_visually_hidden_from_conversation"] === true;
}

function authorRole(message: Json): string {
  return textIn(fieldsOf(message["author"])["role"]);
}

function contentType(message: Json): string {
  return textIn(fieldsOf(message["content"])["content_type"]);
}

function messageMetadata(message: Json): Json {
  return fieldsOf(message["metadata"]);
}

/** Reads the text and the files of a ChatGPT message, whatever its content type. Pure. */
function messageContent(message: Json, omit: OmitParts): { text: string; files: FilePart[] } {
  const content = fieldsOf(message["content"]);
  const metadata = fieldsOf(message["metadata"]);
  const texts: string[] = [];
  const files = new Map<string, FilePart>();
  const point = (pointer: unknown, name: string) => {
    const id = textIn(pointer).replace(/^[\w-]+:\/\//, "");
    files.set(id, { type: "file", name, id });
  };
  for (const given of Array.isArray(content["parts"]) ? content["parts"] : [content]) {
    const part = typeof given === "string" ? { text: given } : fieldsOf(given);
    const asset = fieldsOf(part["audio_asset_pointer"] ?? part["screenshot"] ?? part);
    const type = textIn(asset["content_type"]);
    if (type.endsWith("asset_pointer")) point(asset["asset_pointer"], type.includes("audio") ? "audio" : "image");
    else if (type === "thoughts") texts.push(paragraphs(listIn(part["thoughts"]).map(thoughtText)));
    else if (TEXT_FIELDS.some((field) => typeof part[field] === "string")) texts.push(paragraphs(TEXT_FIELDS.map((field) => part[field])));
    else if (given !== null) omit(unknownType(type));
  }
  for (const { image_url } of listIn(fieldsOf(metadata["aggregate_result"])["messages"]).map(fieldsOf)) {
    if (image_url) point(image_url, "chart");
  }
  for (const { id, name, mime_type, mimeType } of listIn(metadata["attachments"]).map(fieldsOf)) {
    files.set(textIn(id ?? name), { type: "file", name: textIn(name), id: textIn(id), mimeType: textIn(mime_type ?? mimeType) });
  }
  return { text: texts.filter(Boolean).join("\n"), files: [...files.values()] };
}

/** Lists the pages that a search has found. */
function searchResults(metadata: Json): string[] {
  const entries = listIn(metadata["search_result_groups"]).flatMap((group) => listIn(fieldsOf(group)["entries"]).map(fieldsOf));
  return entries.map(({ title, url, snippet }) => [title, url, snippet].map(textIn).join("\n").trim());
}

function thoughtText(thought: unknown): string {
  const { summary, content } = fieldsOf(thought);
  return paragraphs([textIn(summary) && `**${textIn(summary)}**`, content]);
}
