import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { ToolCallUpdate, ToolContent, ToolKind, ToolLocation } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsAt, isRecord, objectsIn, omitUndefined, textField } from "../../../core/util/objects.ts";
import type { AgentEvent, AgentPermission, TurnOutput } from "../../runtime/agent-runtime.ts";
import { toolContent, toolContentText } from "./content-blocks.ts";
import { InterruptedWork } from "./interrupted-work.ts";
import { failureOfExit, type ReportedExit, reportedExit, type TerminalReport, terminalReportOf } from "./reported-terminal.ts";
import type { PossibleOwner, TerminalOwners } from "./terminal-owners.ts";
import { relativeLocation } from "./workspace-location.ts";

/** Maximum lengths of the ID, name and title of a tool call, in code points. */
const ID_LENGTH = SCALARS.ToolCallId.maxLength;
const NAME_LENGTH = 200;
const TITLE_LENGTH = 1000;
/** Maximum number of open tool calls. Further ones are ignored. */
const MAX_OPEN_CALLS = 10_000;
/** Length of the progress messages that are kept for a tool call, in UTF-16 units. */
const MAX_PROGRESS_UNITS = 16 * 1024;

/** Text that Claude Code sends to its model as the result of a stopped tool call. */
const STOP_INSTRUCTION = "The user doesn't want to proceed with this tool use.";

const KINDS: Readonly<Record<ToolKind, true>> = {
  read: true,
  edit: true,
  delete: true,
  move: true,
  search: true,
  execute: true,
  think: true,
  fetch: true,
  switch_mode: true,
  other: true,
};

/** Fields of a tool call that the agent can change until it ends. */
type Reported = Pick<ToolCallUpdate, "title" | "kind" | "status" | "input" | "locations" | "content" | "output">;

/** A tool call that has not ended. */
interface OpenCall {
  readonly toolCallId: string;
  readonly toolName: string;
  readonly parent: Pick<ToolLabel, "parentToolCallId">;
  readonly startedAt: number;
  /** Whether the agent has left its command running in an earlier turn. */
  readonly wasLeft: boolean;
  /** Whether `tool_call` was emitted. */
  called: boolean;
  /** Whether the agent has reported it in an update, not only in a permission request. */
  isAnnounced: boolean;
  /** Whether its command or sub-agent continues in the background. */
  inBackground: boolean;
  /** The latest values reported by the agent. */
  readonly known: Reported;
  /** The values that events have reported so far. */
  readonly emitted: Reported;
  /** Terminal of a command that the agent runs itself, with its exit status once that is reported. */
  terminal?: { readonly terminalId: string; exit: ReportedExit | undefined };
}

/** Name, title, kind and parent of a tool call. */
export interface ToolLabel {
  readonly toolName: string;
  readonly title?: string;
  readonly kind?: ToolKind;
  readonly parentToolCallId?: string;
}

/**
 * Tool calls that were still open when their turn ended, by ID. Agents may continue them in a later turn, and then report
 * only changes.
 */
export type UnfinishedCalls = Map<string, ToolLabel & { readonly inBackground?: boolean }>;

/**
 * Tracks the tool calls of a turn. Agents announce a tool call with `tool_call` and can change any part of it with
 * `tool_call_update`. The resulting events are:
 *
 * - `tool_call_start` for the first report of a tool call;
 * - `tool_call`, at most once, when the input is known or the tool starts, at the latest when it ends;
 * - `tool_call_update` for every change that no other event contains;
 * - `terminal.stream` and `terminal.complete` for a command that the agent runs itself;
 * - `tool_result` or `tool_error`, exactly once, when the tool call ends or the agent abandons it.
 *
 * Reports after the end are ignored.
 */
export class ToolCalls {
  readonly work = new InterruptedWork();
  readonly #root: string;
  readonly #emit: TurnOutput["emit"];
  readonly #now: () => number;
  readonly #open = new Map<string, OpenCall>();
  readonly #ended = new Set<string>();
  readonly #unfinished: UnfinishedCalls;
  readonly #terminals: Pick<TerminalOwners, "assign" | "settle"> | undefined;
  readonly #isStopped: () => boolean;

  /**
   * @param root absolute path of the workspace
   * @param now returns a monotonic time in ms
   * @param unfinished shared by all turns of an agent
   * @param terminals receives the terminals that tool calls show
   * @param isStopped returns whether the turn was stopped
   */
  constructor(
    root: string,
    emit: TurnOutput["emit"],
    now: () => number,
    unfinished: UnfinishedCalls,
    terminals?: Pick<TerminalOwners, "assign" | "settle">,
    isStopped = () => false,
  ) {
    this.#isStopped = isStopped;
    this.#unfinished = unfinished;
    this.#terminals = terminals;
    this.#root = root;
    this.#emit = emit;
    this.#now = now;
  }

  /**
   * Handles a `tool_call`, a `tool_call_update`, or the tool call of a permission request.
   *
   * @param isAsked whether it belongs to a permission request, whose event contains the result of `describe`
   */
  update(fields: Fields, isAsked = false): void {
    const toolCallId = toolCallIdField(fields);
    if (toolCallId === undefined || this.#ended.has(toolCallId)) return;
    const call = this.#open.get(toolCallId) ?? this.#start(toolCallId, fields);
    if (call === undefined) return;
    if (fields["status"] === "failed" && this.#isStopped() && JSON.stringify(fields).includes(STOP_INSTRUCTION)) {
      if (!call.called) this.#call(call);
      this.#end(call, "The tool call was stopped.");
      return;
    }
    // Claude Code asks with an empty input if its model has written the plan into the call, and not into a file.
    const omitsPlan = isAsked && call.known.kind === "switch_mode" && !isKnown(fields["rawInput"]);
    this.#merge(call.known, omitsPlan ? { ...fields, rawInput: undefined } : fields);
    const report = terminalReportOf(fields);
    trackTerminal(call, report);
    for (const terminalId of terminalsIn(call.known)) this.#terminals?.assign(terminalId, toolCallId);
    call.isAnnounced ||= !isAsked;
    call.inBackground ||= startsBackgroundWork(fields);
    const { status } = fields;
    const ends = status === "completed" || status === "failed";
    const data = report?.data ?? "";
    if (!call.called && (ends || status === "in_progress" || data !== "" || isKnown(call.known.input))) this.#call(call);
    const { terminal } = call;
    if (terminal !== undefined && data !== "") {
      this.#emit({ type: "terminal.stream", terminalId: terminal.terminalId, toolCallId, stream: "stdout", data });
    }
    if (ends) {
      if (terminal !== undefined) terminal.exit ??= reportedExit(call.known.output);
      this.#end(call, status === "failed" ? failureMessage(call.known, terminal?.exit) : null);
      return;
    }
    if (isAsked) {
      const { status: _, output: __, ...shown } = call.known;
      Object.assign(call.emitted, shown);
    }
    this.#change(call);
  }

  /** Whether the agent has ended a tool call. Further reports of it contain nothing new. */
  hasEnded(fields: Fields): boolean {
    const toolCallId = toolCallIdField(fields) ?? "";
    return this.#ended.has(toolCallId) && !this.#unfinished.has(toolCallId);
  }

  /** Whether a tool call is open that the agent has reported in an update, and has not left running in an earlier turn. */
  get hasOpen(): boolean {
    return [...this.#open.values()].some((call) => call.isAnnounced && !call.wasLeft);
  }

  /** Open tool calls that show no terminal. */
  get withoutTerminal(): PossibleOwner[] {
    return [...this.#open.values()]
      .filter(({ known }) => terminalsIn(known).length === 0)
      .map(({ toolCallId, known }) => ({ toolCallId, input: known.input }));
  }

  /** Returns the details of an open tool call for a permission request, or undefined if there is no such call. */
  describe(fields: Fields): Omit<AgentPermission, "options"> | undefined {
    const call = this.#open.get(toolCallIdField(fields) ?? "");
    if (call === undefined) return undefined;
    const { toolCallId, toolName } = call;
    const { title = toolName, kind, input, locations = [], content = [] } = call.known;
    return {
      toolCallId,
      title,
      toolName,
      ...(kind === undefined ? {} : { kind }),
      ...(isKnown(input) ? { input } : {}),
      ...(locations.length === 0 ? {} : { locations }),
      ...(content.length === 0 ? {} : { content }),
    };
  }

  /** Ends all open tool calls with an error. */
  endAll(message: string): void {
    for (const call of this.#open.values()) this.#abandon(call, message);
  }

  /**
   * Ends the tool calls whose commands the agent still runs, with a result that says so. The agent reports their end in a later turn.
   *
   * @param onLeft receives the ID and the title of each
   */
  leaveCommandsRunning(onLeft?: (toolCallId: string, title: string | undefined) => void): void {
    for (const call of this.#open.values()) {
      if (call.terminal === undefined || call.terminal.exit !== undefined || (call.known.status !== "in_progress" && !call.wasLeft))
        continue;
      call.inBackground = true;
      onLeft?.(call.toolCallId, call.known.title);
      call.known.output = "The command continues in the background.";
      this.#abandon(call, null);
    }
  }

  /** Ends a tool call that the agent has not ended. */
  #abandon(call: OpenCall, failure: string | null): void {
    if (!call.called) this.#call(call);
    this.#end(call, failure);
    const { toolCallId, toolName, parent, known } = call;
    if (this.#unfinished.size < MAX_OPEN_CALLS)
      this.#unfinished.set(toolCallId, {
        toolName,
        ...parent,
        ...omitUndefined({ title: known.title, kind: known.kind, inBackground: call.inBackground || undefined }),
      });
  }

  #start(toolCallId: string, fields: Fields): OpenCall | undefined {
    if (this.#open.size >= MAX_OPEN_CALLS) return undefined;
    const earlier = this.#unfinished.get(toolCallId);
    this.#unfinished.delete(toolCallId);
    const kind = toolKind(fields["kind"]) ?? earlier?.kind;
    const label = omitUndefined({ title: titleField(fields) ?? earlier?.title, kind });
    const toolName = truncate(textField(fields, "name") ?? earlier?.toolName ?? kind ?? "other", NAME_LENGTH);
    const parentToolCallId = parentCallId(fields) ?? earlier?.parentToolCallId;
    const parent = parentToolCallId === undefined ? {} : { parentToolCallId };
    const known: Reported = { ...label, status: "pending" };
    // Agents often report empty values until they know the actual ones. These need no event.
    const emitted: Reported = { ...known, input: {}, locations: [], content: [] };
    const call: OpenCall = {
      toolCallId,
      toolName,
      parent,
      startedAt: this.#now(),
      called: false,
      isAnnounced: false,
      inBackground: false,
      wasLeft: earlier?.inBackground === true,
      known,
      emitted,
    };
    this.#open.set(toolCallId, call);
    this.#emit({ type: "tool_call_start", toolCallId, toolName, ...label, ...parent });
    return call;
  }

  /** Applies the given fields and keeps the others. Lists are replaced as a whole. */
  #merge(known: Reported, fields: Fields): void {
    const { rawInput, rawOutput, content, locations, status } = fields;
    if (rawInput !== undefined && rawInput !== null) known.input = withoutRepeatedCommand(rawInput);
    const progress = textField(fieldsAt(fields, "_meta", "mcp_output_delta"), "data");
    if (progress !== undefined) known.output = withProgress(known.output, progress);
    if (rawOutput !== undefined && rawOutput !== null) known.output = rawOutput;
    if (Array.isArray(content)) known.content = toolContent(this.#root, content);
    if (Array.isArray(locations)) known.locations = objectsIn(locations).flatMap((place) => this.#location(place));
    if (status === "pending" || status === "in_progress") known.status = status;
    Object.assign(known, omitUndefined({ title: titleField(fields), kind: toolKind(fields["kind"]) }));
  }

  #location({ path, line }: Fields): ToolLocation[] {
    if (typeof path !== "string") return [];
    const counted = typeof line === "number" && Number.isSafeInteger(line) && line >= 1;
    return [{ path: relativeLocation(this.#root, path), ...(counted ? { line } : {}) }];
  }

  #call(call: OpenCall): void {
    const { toolCallId, toolName, known, emitted } = call;
    const { input = {}, locations = [] } = known;
    call.called = true;
    if (known.status !== undefined) emitted.status = known.status;
    emitted.input = input;
    emitted.locations = locations;
    this.#emit({ type: "tool_call", toolCallId, toolName, input, ...(locations.length === 0 ? {} : { locations }) });
  }

  /** Emits the changes that no event contains yet. */
  #change({ toolCallId, known, emitted }: OpenCall): void {
    const names = (Object.keys(known) as (keyof Reported)[]).filter((name) => !isDeepStrictEqual(known[name], emitted[name]));
    if (names.length === 0) return;
    const changes: Reported = Object.fromEntries(names.map((name) => [name, known[name]]));
    Object.assign(emitted, changes);
    this.#emit({ type: "tool_call_update", toolCallId, ...changes } as AgentEvent);
  }

  #end(call: OpenCall, failure: string | null): void {
    this.#terminals?.settle();
    const { toolCallId, known, emitted, terminal } = call;
    const { content = [], output } = known;
    // The final event contains these.
    if (failure === null || isOnlyContent(failure, content)) emitted.content = content;
    if (failure === null || output === failure) emitted.output = output;
    this.#change(call);
    if (terminal?.exit !== undefined)
      this.#emit({ type: "terminal.complete", terminalId: terminal.terminalId, toolCallId, ...terminal.exit });
    this.#open.delete(toolCallId);
    this.#ended.add(toolCallId);
    const contentText = toolContentText(content);
    this.work.record(known.title ?? call.toolName, failure ?? contentText);
    if (failure !== null) {
      this.#emit({ type: "tool_error", toolCallId, message: failure, ...(this.#isStopped() && { interrupted: true }) });
      return;
    }
    this.#emit({
      type: "tool_result",
      toolCallId,
      output: output ?? (contentText || null),
      ...(content.length === 0 ? {} : { content }),
      durationMs: Math.max(0, Math.round(this.#now() - call.startedAt)),
      ...(call.inBackground && { inBackground: true }),
    });
  }
}

/** Records the terminal of a command that the agent runs itself, and keeps it in the content, where clients look for it. */
function trackTerminal(call: OpenCall, report: TerminalReport | undefined): void {
  if (report !== undefined) {
    call.terminal ??= { terminalId: report.terminalId ?? call.toolCallId, exit: undefined };
    call.terminal.exit ??= report.exit;
  }
  const { known, terminal } = call;
  if (terminal === undefined || terminalsIn(known).includes(terminal.terminalId)) return;
  known.content = [{ type: "terminal", terminalId: terminal.terminalId }, ...(known.content ?? [])];
}

/** Whether an update shows that its tool call only starts a command or sub-agent, in the forms of Claude Code and Gemini CLI. */
function startsBackgroundWork(fields: Fields): boolean {
  const { run_in_background: ofClaude, is_background: ofGemini } = fieldsAt(fields, "rawInput");
  const { backgroundTaskId, isAsync } = fieldsAt(fields, "_meta", "claudeCode", "toolResponse");
  return ofClaude === true || ofGemini === true || isAsync === true || typeof backgroundTaskId === "string";
}

/** Omits the list in which Copilot CLI repeats its command. With an unknown field, a command matches no rule and is not routine. */
function withoutRepeatedCommand(input: unknown): unknown {
  if (!isRecord(input)) return input;
  const { commands, ...others } = input;
  return isDeepStrictEqual(commands, [input["command"]]) ? others : input;
}

function terminalsIn({ content = [] }: Reported): string[] {
  return content.flatMap((item) => (item.type === "terminal" ? [item.terminalId] : []));
}

/** Appends a progress message of an MCP tool to the earlier ones. They are the output of the tool call until it has a result. */
function withProgress(output: unknown, message: string): string {
  return (typeof output === "string" ? `${output}\n${message}` : message).slice(-MAX_PROGRESS_UNITS).toWellFormed();
}

/** Returns the tool call that started the sub-agent from which an update comes; undefined if it comes from the agent itself. */
export function parentCallId(update: Fields): string | undefined {
  const meta = fieldsAt(update, "_meta");
  // The forms of Claude Code and of Qwen Code.
  return toolCallIdField(fieldsAt(meta, "claudeCode"), "parentToolUseId") ?? toolCallIdField(meta, "parentToolCallId");
}

/** Marks an update as that of a sub-agent, in the form that `parentCallId` reads. */
export function withParent(update: Fields, parentToolUseId: string | undefined): Fields {
  return { ...update, _meta: { ...fieldsAt(update, "_meta"), claudeCode: { parentToolUseId } } };
}

/** Returns the ID of a tool call. Replaces an ID that is too long for the spec by its hash. */
function toolCallIdField(fields: Fields, name = "toolCallId"): string | undefined {
  const given = textField(fields, name);
  if (given === undefined || given.length <= ID_LENGTH) return given;
  return hash("sha256", given);
}

function titleField(fields: Fields): string | undefined {
  const title = textField(fields, "title");
  // Claude Code uses this title until its model has written the command.
  const isPlaceholder = title === "Terminal" && fields["kind"] === "execute" && fieldsAt(fields, "rawInput")["command"] === undefined;
  return title === undefined || isPlaceholder ? undefined : truncate(title, TITLE_LENGTH);
}

function toolKind(kind: unknown): ToolKind | undefined {
  return typeof kind === "string" && Object.hasOwn(KINDS, kind) ? (kind as ToolKind) : undefined;
}

/** Whether the input is known. Agents announce tool calls with an empty input while they generate it. */
function isKnown(input: unknown): boolean {
  if (input === undefined) return false;
  return !isRecord(input) || Object.keys(input).length > 0;
}

/** Whether the content consists only of the error message. */
function isOnlyContent(failure: string, content: readonly ToolContent[]): boolean {
  return content.every((item) => item.type === "text" && item.media === undefined) && toolContentText(content) === failure;
}

/** Returns the reason for a failed tool call, as far as the agent has reported one. */
function failureMessage({ content = [], output }: Reported, exit: ReportedExit = {}): string {
  const contentText = toolContentText(content);
  if (contentText !== "") return contentText;
  if (typeof output === "string" && output !== "") return output;
  return textField(output, "error") ?? textField(output, "message") ?? failureOfExit(exit) ?? "The tool failed.";
}
