import { posix } from "node:path";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import type { ToolKind } from "../../../../../generated/gateway/types.ts";
import { fieldsOf } from "../../../../core/util/objects.ts";
import {
  type Diff,
  type FilePart,
  type Json,
  listIn,
  OMITTED,
  type OmitParts,
  paragraphs,
  parseTime,
  type ToolPart,
  textIn,
  unknownType,
} from "./conversation.ts";
import { type Documents, documentName } from "./documents.ts";
import { citationOf } from "./source-links.ts";

const KINDS: ReadonlyMap<string, ToolKind> = new Map([
  ["web_search", "search"],
  ["web_fetch", "fetch"],
  ["view", "read"],
  ["Read", "read"],
  ["repl", "execute"],
  ["bash_tool", "execute"],
  ["Bash", "execute"],
]);
/** Folders of Claude's computer that correspond to the workspace. */
const WORK_FOLDER = /^\/(mnt\/user-data\/outputs|home\/claude)\//;

/** Converts a block `tool_use` with its `tool_result`, and repeats what it did to artifacts and files. */
export function claudeToolPart(use: Json, reply: Json | undefined, documents: Documents, omit: OmitParts): ToolPart {
  const [name, input] = [textIn(use["name"]), fieldsOf(use["input"])];
  const isError = reply?.["is_error"] === true;
  const diffs = isError ? [] : apply(name, input, documents);
  const paths = diffs.map(({ path }) => path);
  const subject = textIn(paths[0] ?? input["description"] ?? input["query"] ?? input["url"]);
  const kind = diffs.length > 0 ? "edit" : KINDS.get(name);
  const call = { type: "tool", name, input, paths, kind, title: subject && `${name}: ${subject}` } as const;
  if (reply === undefined && diffs.length === 0) return call;
  const items = listIn(reply?.["content"]).map(fieldsOf);
  omit(OMITTED.files, items.filter(({ type, file_path }) => type === "local_resource" && !documents.pathOf(fileKey(file_path))).length);
  const files = items.filter(({ type }) => type === "image").map(claudeFile);
  const text = paragraphs([reply?.["content"], ...items.filter(({ type }) => type !== "image").map((item) => outputText(item, omit))]);
  return { ...call, result: { text, isError, diffs, files, time: parseTime(reply?.["stop_timestamp"]) } };
}

/** Converts a block `image` or `document`. */
export function claudeFile({ type, title, source }: Json): FilePart {
  const { type: encoding, data, media_type } = fieldsOf(source);
  const bytes = typeof data === "string" ? Buffer.from(data, encoding === "base64" ? "base64" : "utf8") : undefined;
  return { type: "file", name: textIn(title ?? type), mimeType: textIn(media_type), bytes };
}

/** Inserts links after the passages that have citations, whose positions count code points. */
export function withCitations(text: string, citations: unknown): string {
  const byEnd = Map.groupBy(listIn(citations).map(fieldsOf), ({ end_index }) => (typeof end_index === "number" ? end_index : text.length));
  let [result, start, end, point] = ["", 0, 0, 0];
  for (const [position, cited] of [...byEnd].sort(([one], [other]) => one - other)) {
    for (; end < text.length && (point < position || /\w/.test(text.charAt(end))); point++)
      end += (text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1;
    const links = citationOf(cited.map((citation) => ({ ...citation, ...fieldsOf(citation["details"]) })));
    result += text.slice(start, end) + (links && ` ${links}`);
    start = end;
  }
  return result + text.slice(start);
}

function outputText({ type, title, url, file_path, text }: Json, omit: OmitParts): string {
  const lines = [title, url, file_path, text].filter((line) => typeof line === "string");
  if (lines.length === 0) omit(unknownType(type));
  return lines.join("\n");
}

function apply(tool: string, input: Json, documents: Documents): Diff[] {
  const { id, title, type, language, content } = input;
  const path = fileKey(input["path"] ?? input["file_path"]);
  switch (tool) {
    case "artifacts": {
      const key = `artifact ${textIn(id)}`;
      if (input["command"] === "update") return replace(key, input, documents);
      const name = documentName(textIn(title) || textIn(id), textIn(language) || textIn(type));
      return typeof content === "string" ? documents.write(key, name, withCitations(content, input["md_citations"])) : [];
    }
    case "create_file":
    case "Write": {
      const text = input["file_text"] ?? content;
      return typeof text === "string" ? documents.write(path, path, text) : [];
    }
    case "str_replace":
    case "Edit":
      return replace(path, input, documents);
    default:
      return [];
  }
}

/** Returns the key of a file. Claude copies its files from one work folder to the other, so both have the same keys. */
function fileKey(path: unknown): string {
  return posix.normalize(textIn(path)).replace(WORK_FOLDER, "");
}

function replace(key: string, input: Json, documents: Documents): Diff[] {
  const [oldText, newText] = [textIn(input["old_str"] ?? input["old_string"]), textIn(input["new_str"] ?? input["new_string"])];
  const diffs = documents.edit(key, (text) => {
    if (oldText === "" || !text.includes(oldText)) return null;
    if (input["replace_all"] !== true) return text.replace(oldText, () => newText);
    const pieces = text.split(oldText, LIMITS.eventBytes);
    return pieces.length * (newText.length + 1) < LIMITS.eventBytes ? pieces.join(newText) : null;
  });
  return diffs.map(({ path }) => ({ path, oldText, newText }));
}
