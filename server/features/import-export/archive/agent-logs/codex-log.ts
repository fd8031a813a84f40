import { parsedJson } from "../../../../core/util/json.ts";
import { type Fields, fieldsOf } from "../../../../core/util/objects.ts";
import {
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
import { type AgentLog, compaction, type LogHeader, type LogReader, leadingTag } from "./agent-log.ts";
import { codexCall, codexOutcome, finishedCommand, finishedPatch, isWrapper } from "./codex-tools.ts";

/** Items that only the model or Codex itself reads. */
const INTERNAL_ITEMS = new Set(["additional_tools", "ghost_snapshot", "compaction", "agent_message"]);

/** Elements that Codex sends to its model in the user's name. */
const CONTEXT_TAGS = new Set([
  "environment_context",
  "user_instructions",
  "turn_aborted",
  "skill",
  "subagent_notification",
  "recommended_plugins",
]);
const IMAGE_LABEL = /^(<image( name=.*)?>|<\/image>)$/;
const DATA_URL = /^data:([^;,]*);base64,/;

/** Returns null unless a line is the first one of a log of Codex. */
export function codexHeader(line: Fields): LogHeader | null {
  const { id, cwd, source, parent_thread_id: parent, history_base: base } = metadataOf(line) ?? {};
  if (typeof id !== "string") return null;
  const { subagent } = fieldsOf(source);
  const parentId = subagent === undefined ? null : textIn(parent ?? fieldsOf(fieldsOf(subagent)["thread_spawn"])["parent_thread_id"]);
  const { thread_id: baseId, end_ordinal_exclusive: end } = fieldsOf(base);
  return { product: "codex", id, parentId, folder: textIn(cwd), ...(typeof end === "number" && { base: { id: textIn(baseId), end } }) };
}

/** The first versions wrote metadata and items without an envelope. */
function metadataOf(line: Fields): Fields | null {
  if (line["type"] === "session_meta") return fieldsOf(line["payload"]);
  return line["type"] === undefined && "id" in line && "timestamp" in line && ("instructions" in line || "git" in line) ? line : null;
}

/** Reads a rollout of Codex. The conversation comes from the model's items. Events repeat most of them, and add the rest. */
export class CodexReader implements LogReader {
  readonly #id: string;
  readonly #omit: OmitParts;
  readonly #checkout: Checkout;
  readonly #messages: Message[] = [];
  readonly #calls = new Map<unknown, ToolPart>();
  readonly #delegations = new Map<string, ToolPart>();
  /** Scripts that are shown as their commands and patches. */
  readonly #replaced = new Set<Part | undefined>();
  /** Number of commands and patches that scripts have finished since the last call. */
  #scriptSteps = 0;
  /** Ordinal before which the lines of a sub-agent are copies of its parent's. */
  #firstOrdinal = 0;
  #title = "";
  #time: number | null = null;

  /** @param folder folder to which paths are relative; by default the first one that the log names */
  constructor(omit: OmitParts, id: string, folder = "") {
    this.#omit = omit;
    this.#id = id;
    this.#checkout = { folder, branch: "", remote: "" };
  }

  add(line: Fields): void {
    const { type, ordinal } = line;
    if (typeof ordinal === "number" && ordinal < this.#firstOrdinal) return;
    const [payload, metadata] = [fieldsOf(line["payload"]), metadataOf(line)];
    this.#time = parseTime(line["timestamp"]) ?? this.#time;
    if (metadata !== null) this.#readMetadata(metadata);
    else if (type === "event_msg") this.#readEvent(payload["type"] === "item_completed" ? fieldsOf(payload["item"]) : payload);
    else if (type === "compacted") this.#append(compaction(textIn(payload["message"])));
    else if (type === "response_item" && fieldsOf(line["metadata"])["compaction_output"] !== true) this.#readItem(payload);
    else if (type !== undefined && !("payload" in line)) this.#readItem(line);
  }

  finish(): AgentLog {
    const messages = this.#messages.filter(({ parts }) => !this.#replaced.has(parts[0]));
    return { id: this.#id, title: this.#title, checkout: this.#checkout, messages, delegations: this.#delegations, sidechains: [] };
  }

  #readMetadata({ cwd, git, subagent_history_start_ordinal: first }: Fields): void {
    const checkout = this.#checkout;
    checkout.folder ||= textIn(cwd);
    checkout.branch = textIn(fieldsOf(git)["branch"]) || checkout.branch;
    checkout.remote ||= textIn(fieldsOf(git)["repository_url"]);
    if (typeof first === "number") this.#firstOrdinal = first;
  }

  #readItem(item: Fields): void {
    const type = textIn(item["type"]);
    if (type === "message") this.#readMessage(item);
    else if (type === "reasoning") this.#readReasoning(item);
    else if (type.endsWith("_call")) this.#readCall(type.slice(0, -"_call".length), item);
    else if (type.endsWith("_output")) this.#readOutput(item);
    else this.#omit(INTERNAL_ITEMS.has(type) ? OMITTED.hidden : unknownType(type));
  }

  #readMessage({ role, content }: Fields): void {
    const all = codexParts(content, this.#omit);
    const parts = role === "assistant" ? all : all.filter((part) => role === "user" && !isCodexContext(part));
    this.#omit(OMITTED.hidden, all.length - parts.length);
    if (parts.length > 0) this.#messages.push({ side: role === "user" ? "user" : "agent", parts, time: this.#time });
  }

  #readReasoning({ summary, content }: Fields): void {
    const text = joinedText([summary, content].flatMap((blocks) => codexParts(blocks, this.#omit)));
    if (text === "") this.#omit("encrypted reasoning");
    else this.#answer({ type: "reasoning", text });
  }

  #readCall(type: string, { name, call_id: id, arguments: given, input, action, result, status }: Fields): void {
    const parsed = typeof given === "string" ? parsedJson(given) : undefined;
    const call = codexCall(textIn(name) || type, parsed ?? given ?? input ?? action ?? null, this.#checkout.folder);
    const files = typeof result === "string" ? [{ type: "file" as const, name: "image", bytes: Buffer.from(result, "base64") }] : [];
    // Tools of the provider have no item with their output.
    if (id === undefined) call.result = { text: "", files, isError: status === "failed" };
    else this.#calls.set(id, call);
    this.#scriptSteps = 0;
    this.#answer(call);
  }

  #readOutput({ call_id: id, output }: Fields): void {
    const call = this.#calls.get(id);
    if (call === undefined) {
      this.#omit("results without a tool call");
      return;
    }
    const parts = codexParts(fieldsOf(output)["content"] ?? fieldsOf(output)["text"] ?? output, this.#omit);
    const files = parts.filter((part) => part.type === "file");
    call.result = { ...codexOutcome(call, joinedText(parts), this.#checkout.folder), files, time: this.#time };
    if (this.#scriptSteps > 0 && !call.result.isError && files.length === 0 && isWrapper(call)) this.#replaced.add(call);
  }

  #readEvent(event: Fields): void {
    const { type } = event;
    const call = this.#calls.get(event["call_id"] ?? event["event_id"] ?? event["id"]);
    const subagent = textIn(event["agent_thread_id"] ?? event["new_thread_id"]);
    if (call !== undefined) {
      if (subagent !== "" && !this.#delegations.has(subagent)) this.#delegations.set(subagent, call);
    } else if (type === "CommandExecution" || type === "exec_command_end") this.#addScriptStep(finishedCommand(event));
    else if (type === "FileChange" || type === "patch_apply_end") this.#addScriptStep(finishedPatch(event, this.#checkout.folder));
    else if (type === "turn_aborted") this.#messages.push({ side: "agent", parts: [], time: this.#time, isStopped: true });
    else if (type === "thread_rolled_back") this.#rewind(event["num_turns"]);
    else if (type === "thread_name_updated") this.#title = textIn(event["thread_name"]);
    else if (type === "error") this.#answer({ type: "text", text: textIn(event["message"]) });
  }

  #addScriptStep(call: ToolPart): void {
    this.#scriptSteps++;
    this.#append(call);
  }

  /** Adds a call that can follow the end of its turn. A stopped turn stays so. */
  #append(call: ToolPart): void {
    this.#messages.push({ side: "agent", parts: [call], time: this.#time, isStopped: this.#messages.at(-1)?.isStopped === true });
  }

  #rewind(turns: unknown): void {
    for (let left = typeof turns === "number" ? turns : 0; left > 0 && this.#messages.length > 0;) {
      if (this.#messages.pop()?.side === "user") left--;
      this.#omit(OMITTED.branches);
    }
  }

  #answer(part: Part): void {
    this.#messages.push({ side: "agent", parts: [part], time: this.#time });
  }
}

/** Converts the content of a message, of reasoning, or of a tool's output. Pure. */
function codexParts(content: unknown, omit: OmitParts): Part[] {
  if (typeof content === "string") return [{ type: "text", text: content }];
  return listIn(content).flatMap((block): Part[] => {
    const { type, text, image_url: image } = fieldsOf(block);
    if (typeof text === "string") return IMAGE_LABEL.test(text) ? [] : [{ type: "text", text }];
    if (type === "input_image") return [toImagePart(textIn(image))];
    omit(type === "encrypted_content" ? "encrypted messages" : unknownType(type));
    return [];
  });
}

/** Whether Codex has added a part to the user's messages. Pure. */
function isCodexContext(part: Part): boolean {
  if (part.type !== "text") return false;
  const tag = leadingTag(part.text);
  return part.text.startsWith("# AGENTS.md instructions") || (CONTEXT_TAGS.has(tag) && part.text.trimEnd().endsWith(`</${tag}>`));
}

function toImagePart(url: string): Part {
  const [prefix, mimeType] = DATA_URL.exec(url) ?? [];
  return {
    type: "file",
    name: "image",
    mimeType,
    bytes: prefix === undefined ? undefined : Buffer.from(url.slice(prefix.length), "base64"),
  };
}
