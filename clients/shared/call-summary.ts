import type { DiffBlock } from "#sdk";
import { type ToolItem, titleOf } from "#sdk/view";
import { counted } from "./counted.ts";
import { compareLines } from "./line-diff.ts";
import { commandOf, fieldsOf, planOf, readableTitle } from "./request-subject.ts";
import { withoutFence } from "./turn-text.ts";
import { relativeCommand, relativePaths, type Workspace } from "./workspace-paths.ts";

/** A tool call as people read it. */
export interface CallSummary {
  /** The kind of the tool, corrected: only a command line is `execute`, and a plan is `plan`. */
  readonly kind: NonNullable<ToolItem["kind"]> | "plan";
  /** The command, or else the title, with relative paths. */
  readonly title: string;
  /** A few words, such as `42 lines` or `exit 1`. Empty while the call runs, and for changes of files. */
  readonly result: string;
  readonly hasFailed: boolean;
  /** Output or error without the agent's wrapping, or the plan. It does not repeat the terminals. Beside diffs, only a note on a gap. */
  readonly text: string;
  /** Changes of files, unless the call failed. */
  readonly diffs: readonly DiffBlock[];
  readonly added: number;
  readonly removed: number;
}

/** First line of Claude Code's error for a command. */
const EXIT_LINE = /^Exit code (\d+)\n*/;
/** Texts that agents and the gateway write in place of an output. */
const NO_OUTPUT = /^(?:\(\w+ completed with no output\)|The tool failed\.|The command exited with code \d+\.)$/;
/** Hint of Claude Code for its model. */
const FOLDER_HINT = / Note: your current working directory is .*?\.(?= Did you|$)/;
/** Note of the gateway in place of the blocks that did not fit into an event. */
const ITEMS_CUT = /^\[\d+ items cut\]$/;
const NUMBERED_LINE = /^ *\d+[\t→]/;
const RESULT_LENGTH = 60;

/** Returns the line of a tool call and what it shows when it is opened. Pure. */
export function summaryOf(tool: ToolItem, workspace: Workspace): CallSummary {
  const plan = planOf(tool);
  const kind = plan === null ? kindOf(tool) : "plan";
  const output = plan ?? outputOf(tool, kind === "execute");
  const exit = exitOf(tool, output);
  // Search programs exit with 1 if they find nothing.
  const isEmptySearch = kind === "search" && exit === "exit 1" && output === "";
  const hasFailed = (tool.status === "failed" || exit !== null) && !isEmptySearch;
  const changes = (tool.content ?? []).filter((block) => block.type === "diff");
  const diffs = hasFailed ? [] : changes;
  const lines = diffs.flatMap(({ oldText, newText }) => compareLines(oldText, newText));
  const title = titleFor(tool, kind, changes, workspace);
  const resultNow = () => {
    if (tool.status === "interrupted") return "interrupted";
    if (hasFailed) return (kind === "execute" ? exit : null) ?? "failed";
    if (tool.inBackground) return "started in the background";
    if (tool.status === "pending" || tool.status === "in_progress" || diffs.length > 0) return "";
    return resultOf(tool, kind, title, relativePaths(output, workspace));
  };
  const printed = kind === "execute" ? output.replace(EXIT_LINE, "") : output;
  return {
    kind,
    title,
    result: resultNow(),
    hasFailed,
    // The content of a file stays as it is.
    text: diffs.length > 0 ? gapIn(tool) : kind === "read" && !hasFailed ? printed : relativePaths(printed, workspace),
    diffs,
    added: lines.filter((line) => line.kind === "added").length,
    removed: lines.filter((line) => line.kind === "removed").length,
  };
}

/** Returns the note on blocks that are missing from the content of a call; empty if it is whole. */
export function gapIn({ content = [] }: ToolItem): string {
  return content.flatMap((block) => (block.type === "text" && ITEMS_CUT.test(block.text) ? block.text : [])).join("\n");
}

/** Codex reports the calls of MCP tools as `execute`, too. */
function kindOf({ kind = "other", input, terminals }: ToolItem): CallSummary["kind"] {
  if (kind === "execute" && "server" in fieldsOf(input) && commandOf(input) === null) return "other";
  return kind === "other" && terminals.length > 0 ? "execute" : kind;
}

function titleFor(tool: ToolItem, kind: CallSummary["kind"], diffs: readonly DiffBlock[], workspace: Workspace): string {
  if (kind === "plan") return "Plan";
  if (kind === "execute") return relativeCommand(commandOf(tool.input) ?? titleOf(tool), workspace);
  return readableTitle(titleOf(tool), diffs, workspace);
}

/** Returns how a command has ended; null unless it is known to have failed. */
function exitOf({ terminals, output, status }: ToolItem, text: string): string | null {
  const last = terminals.at(-1);
  if (last?.signal !== undefined) return last.signal;
  const code = last?.exitCode ?? (status === "failed" ? (fieldsOf(output)["exit_code"] ?? EXIT_LINE.exec(text)?.[1]) : undefined);
  return code === undefined || code === null || code === 0 ? null : `exit ${code}`;
}

function outputOf({ content = [], output, error, input, terminals, status }: ToolItem, isCommand: boolean): string {
  // Until a command has an output, Claude Code shows its description.
  const texts = content.flatMap((block) =>
    block.type === "text" && block.media === undefined && block.text !== fieldsOf(input)["description"] ? [withoutFence(block.text)] : [],
  );
  const returned = () => (texts.length > 0 ? texts.join("\n") : content.length > 0 && !isCommand ? "" : valueText(output));
  const whole = status === "failed" ? withoutFence(error ?? "") : terminals.length > 0 ? "" : returned();
  const text = whole.replace(/^<tool_use_error>(.*)<\/tool_use_error>$/s, "$1").trimEnd();
  return NO_OUTPUT.test(text) ? "" : status === "failed" ? text.replace(FOLDER_HINT, "") : text;
}

/** Returns the value of a tool as a text. The result of an MCP tool is a list of blocks, which agents wrap in different ways. */
function valueText(value: unknown): string {
  if (typeof value === "string") return value;
  const fields = fieldsOf(value);
  if (value === undefined || value === null || Object.keys(fields).join() === "exit_code") return "";
  const blocks = fieldsOf(fields["result"])["content"] ?? fields["content"] ?? value;
  const texts = Array.isArray(blocks) ? blocks.map((block) => fieldsOf(block)["text"]) : [];
  return texts.length > 0 && texts.every((text) => typeof text === "string") ? texts.join("\n") : JSON.stringify(value, null, 2);
}

function resultOf({ content = [] }: ToolItem, kind: CallSummary["kind"], title: string, text: string): string {
  if (kind === "plan") return "";
  if (kind === "execute") return "done";
  const lines = text === "" ? [] : text.split("\n");
  const [first = ""] = lines;
  if (kind === "search") {
    const found = /^No (?:files|matches)/.test(first) ? 0 : Number(/^Found (\d+)/.exec(first)?.[1] ?? lines.length);
    return found === 0 ? "no matches" : counted(found, "match", "matches");
  }
  if (lines.length === 0) return content.some((block) => block.type === "text" && block.media !== undefined) ? "media" : "done";
  if (kind === "read" && title.startsWith("List ")) return counted(lines.length, "entry", "entries");
  if (kind === "read" && NUMBERED_LINE.test(first)) {
    // Claude Code also numbers the empty rest after the last line end, and may append remarks.
    return counted(lines.filter((line) => NUMBERED_LINE.test(line)).length, "line");
  }
  if (kind === "read" || kind === "fetch" || /^[[{]/.test(first)) return counted(lines.length, "line");
  return first.length > RESULT_LENGTH ? `${first.slice(0, RESULT_LENGTH).toWellFormed()}…` : first;
}
