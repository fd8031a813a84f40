import type { ToolKind } from "../../../../../generated/gateway/types.ts";
import { type Fields, fieldsOf } from "../../../../core/util/objects.ts";
import { withoutEscapes } from "../../../../core/util/text.ts";
import {
  type Diff,
  joinedText,
  listIn,
  type Message,
  OMITTED,
  type OmitParts,
  type Part,
  parseTime,
  type ToolPart,
  textIn,
  unknownType,
} from "../conversations/conversation.ts";
import type { Checkout } from "../session-source.ts";
import { compaction, leadingTag, relativePath, tagContent } from "./agent-log.ts";

/** Elements that Claude Code and its editor extensions add to a prompt. */
const CONTEXT_TAGS = new Set(["system-reminder", "local-command-caveat", "ide_opened_file", "ide_diagnostics", "user-prompt-submit-hook"]);
/** Elements with the output of a command that the user has run. */
const OUTPUT_TAGS = ["local-command-stdout", "local-command-stderr", "bash-stdout", "bash-stderr"];
const INTERRUPTION = /^\[Request interrupted by user( for tool use)?\]$/;
const WRAPPED_ERROR = /^<tool_use_error>(.*)<\/tool_use_error>$/s;

const TOOLS_BY_KIND: readonly (readonly [ToolKind, readonly string[]])[] = [
  ["execute", ["Bash", "PowerShell"]],
  ["read", ["Read", "NotebookRead"]],
  ["edit", ["Write", "Edit", "MultiEdit", "NotebookEdit"]],
  ["search", ["Glob", "Grep", "LS"]],
  ["fetch", ["WebFetch", "WebSearch"]],
  ["think", ["Task", "Agent", "TodoWrite"]],
  ["switch_mode", ["EnterPlanMode", "ExitPlanMode"]],
];

/** Converts lines of Claude Code to messages, and adds results to their calls. */
export class ClaudeCodeMessages {
  readonly delegations = new Map<string, ToolPart>();
  readonly #calls = new Map<unknown, ToolPart>();
  readonly #checkout: Checkout;
  readonly #omit: OmitParts;

  constructor(checkout: Checkout, omit: OmitParts) {
    this.#checkout = checkout;
    this.#omit = omit;
  }

  /** Returns null if the line shows no message. */
  read(line: Fields): Message | null {
    const { content, model } = fieldsOf(line["message"]);
    const attachment = fieldsOf(line["attachment"]);
    if (line["type"] === "user") return this.#ofUser(content, line);
    if (line["subtype"] === "local_command") return this.#ofUser(line["content"], line);
    // A prompt that was typed while the agent worked.
    if (attachment["type"] === "queued_command") return this.#ofUser(attachment["prompt"], line);
    if (line["type"] === "attachment") this.#omit(OMITTED.hidden);
    if (line["type"] !== "assistant") return null;
    const parts = this.#parts(content, line);
    const isFiller = model === "<synthetic>" && joinedText(parts) === "No response requested.";
    return isFiller ? null : { side: "agent", parts, time: parseTime(line["timestamp"]) };
  }

  #ofUser(content: unknown, line: Fields): Message | null {
    const time = parseTime(line["timestamp"]);
    const all = this.#parts(content, line);
    if (line["isCompactSummary"] === true) return { side: "agent", parts: [compaction(joinedText(all))], time };
    const parts = line["isMeta"] === true ? [] : all.filter((part) => !isContext(part));
    this.#omit(OMITTED.hidden, all.length - parts.length);
    if (parts.length === 0) return null;
    const text = joinedText(parts);
    if (INTERRUPTION.test(text)) return { side: "agent", parts: [], time, isStopped: true };
    const report = toReportPart(text);
    return report === null ? { side: "user", parts: parts.map(asTyped), time } : { side: "agent", parts: [report], time };
  }

  #parts(content: unknown, line: Fields): Part[] {
    if (typeof content === "string") return [{ type: "text", text: content }];
    return listIn(content).flatMap((block) => this.#part(fieldsOf(block), line) ?? []);
  }

  #part(block: Fields, line: Fields): Part | null {
    const type = textIn(block["type"]);
    if (type === "text") return { type, text: textIn(block["text"]) };
    if (type === "thinking") return { type: "reasoning", text: textIn(block["thinking"]) };
    if (type === "tool_reference") return { type: "text", text: textIn(block["tool_name"]) };
    if (type === "image" || type === "document") return toFilePart(type, fieldsOf(block["source"]));
    if (type.endsWith("tool_use")) {
      const call = claudeCodeCall(textIn(block["name"]), fieldsOf(block["input"]), this.#checkout.folder);
      this.#calls.set(block["id"], call);
      return call;
    }
    if (type.endsWith("tool_result")) this.#addResult(block, line);
    else this.#omit(type === "redacted_thinking" ? "encrypted reasoning" : unknownType(type));
    return null;
  }

  #addResult(block: Fields, line: Fields): void {
    const call = this.#calls.get(block["tool_use_id"]);
    if (call === undefined) {
      this.#omit("results without a tool call");
      return;
    }
    const details = fieldsOf(line["toolUseResult"]);
    const parts = this.#parts(block["content"], line);
    const isError = block["is_error"] === true;
    const isPreview = leadingTag(joinedText(parts)) === "persisted-output";
    if (isPreview) this.#omit("ends of long outputs that are not in the log");
    if (typeof details["agentId"] === "string") this.delegations.set(details["agentId"], call);
    call.result = {
      text: (isPreview && textIn(details["stdout"])) || joinedText(parts).replace(WRAPPED_ERROR, "$1"),
      isError,
      diffs: isError ? [] : claudeCodeDiffs(call, details),
      files: parts.filter((part) => part.type === "file"),
      time: parseTime(line["timestamp"]),
    };
  }
}

function isContext(part: Part): boolean {
  if (part.type !== "text") return false;
  const tag = leadingTag(part.text);
  return CONTEXT_TAGS.has(tag) && part.text.trimEnd().endsWith(`</${tag}>`);
}

/** Converts a text that Claude Code has written in the user's name. Returns null for other texts. */
function toReportPart(text: string): ToolPart | null {
  const name = leadingTag(text);
  const call = { type: "tool", name, input: null } as const;
  if (name === "task-notification") {
    return { ...call, title: tagContent(text, "summary") || "Background task", result: { text: tagContent(text, "result") || text } };
  }
  if (!OUTPUT_TAGS.includes(name)) return null;
  const output = OUTPUT_TAGS.map((tag) => tagContent(text, tag)).join("\n");
  return { ...call, title: "Output of the command", result: { text: withoutEscapes(output).trim() } };
}

/** Restores a slash command or a shell command to the text that the user has typed. */
function asTyped(part: Part): Part {
  if (part.type !== "text") return part;
  const tag = leadingTag(part.text);
  if (tag === "bash-input") return { ...part, text: `! ${tagContent(part.text, tag)}` };
  const name = tag.startsWith("command-") ? tagContent(part.text, "command-name") : "";
  return name === "" ? part : { ...part, text: `${name.replace(/^\/?/, "/")} ${tagContent(part.text, "command-args")}`.trim() };
}

function toFilePart(name: string, { type, data, media_type: mimeType }: Fields): Part {
  const bytes = typeof data === "string" ? Buffer.from(data, type === "base64" ? "base64" : "utf8") : undefined;
  return { type: "file", name, mimeType: textIn(mimeType) || undefined, bytes };
}

/** Describes a call of one of Claude Code's tools. Pure. */
function claudeCodeCall(name: string, input: Fields, folder: string): ToolPart {
  const kind = TOOLS_BY_KIND.find(([, names]) => names.includes(name))?.[0] ?? "other";
  const path = relativePath(textIn(input["file_path"] ?? input["notebook_path"]), folder);
  const subject = path || textIn(input["pattern"] ?? input["url"] ?? input["query"] ?? input["description"] ?? input["skill"]);
  const title = (kind === "execute" && textIn(input["command"])) || `${name} ${subject}`.trim();
  return { type: "tool", name, input, kind, title, paths: path === "" ? [] : [path] };
}

/** Returns the changes of a call that has succeeded. Pure. @param details the field `toolUseResult` of its result */
function claudeCodeDiffs({ name, input, paths: [path] = [] }: ToolPart, details: Fields): Diff[] {
  const fields = fieldsOf(input);
  if (path === undefined) return [];
  if (name === "Write") return [{ path, oldText: textIn(details["originalFile"]) || null, newText: textIn(fields["content"]) }];
  const edits = name === "Edit" ? [fields] : listIn(fields["edits"]).map(fieldsOf);
  return edits.map((edit) => ({ path, oldText: textIn(edit["old_string"]), newText: textIn(edit["new_string"]) }));
}
