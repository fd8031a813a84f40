import type {
  ContextRestored,
  ContextSize,
  DiffBlock,
  ModelRetry,
  PermissionRequested,
  PlanEntry,
  SessionItem,
  SessionRewound,
  ToolContent,
  ToolError,
  ToolResult,
  TurnUsage,
} from "#sdk";
import { type SessionView, type ToolItem, type TurnView, titleOf } from "#sdk/view";
import { type Choice, choiceQuestions } from "../../../packages/conversation/schema-choices.ts";
import { UNSTORED_WARNING } from "../../../packages/conversation/unstored-warnings.ts";
import { wrapLines, wrapMessage } from "../../../packages/strings/wrap-text.ts";
import { updateText } from "../../shared/branch-text.ts";
import { summaryOf } from "../../shared/call-summary.ts";
import { continuationOf } from "../../shared/continuation.ts";
import { usageCost } from "../../shared/cost-text.ts";
import { landingStep } from "../../shared/landing.ts";
import { type DiffLine, diffLines, remarkWithoutLines } from "../../shared/line-diff.ts";
import { pauseText } from "../../shared/pause-text.ts";
import { readableTitle, subjectOf } from "../../shared/request-subject.ts";
import { answerText, backgroundText, failureText, lossText, RETRY_REASONS, withoutFence } from "../../shared/turn-text.ts";
import { fewLines, harmless, marked, oneLine, type Style } from "../style.ts";

/** Mark of a tool call whose turn has ended first. Such a call has not failed. */
const INTERRUPTED_MARK = "■";
const TITLE_LENGTH = 200;
const SUBAGENT_LENGTH = 30;
const RESULT_LENGTH = 160;
const OUTPUT_LENGTH = 1000;
const RESULT_LINES = 12;
const DIFF_LINES = 40;
const NOTICE_COLORS = { info: "dim", warning: "yellow", error: "red" } as const;
/** Events that are wrapped. Others may show code or commands, which a line break would change. */
const PROSE = /^(turn_|question_|conversation\.)/;

/**
 * Formats an event as complete lines; empty if it is not shown. Pure.
 *
 * @param view the session before the event
 * @param cwd the user's own folder, if the session works in it
 * @param isBrief whether to omit what other events show of a read or an edit, and who has started a conversation
 */
export function formatEvent(
  event: SessionItem,
  view: Pick<SessionView, "activeTurn" | "context">,
  style: Style,
  cwd?: string,
  isBrief = false,
): string {
  if (isBrief && repeatsCall(event, view.activeTurn)) return "";
  const lines = eventLines(event, view, style, cwd, isBrief);
  const parentId = parentToolCallId(event, view.activeTurn);
  return parentId === undefined || lines === "" ? lines : lines.replace(/^/gm, () => subagentMargin(parentId, view.activeTurn, style));
}

/** Wraps the lines of an event between words, if they are prose. Pure. @param width columns of the terminal */
export function wrapEvent({ type }: SessionItem, lines: string, width?: number): string {
  if (type === "agent.notice") return wrapMessage(lines, width);
  return PROSE.test(type) ? wrapLines(lines, width) : lines;
}

/** Whether a call runs a command that the model has not written yet. Its title is then absent, or the name of its tool. */
function lacksCommand({ kind, name, title = name }: Partial<Pick<ToolItem, "kind" | "name" | "title">> = {}): boolean {
  return kind === "execute" && title === name;
}

/** Whether an event only names a read or an edit that the end of its tool call shows. */
function repeatsCall(event: SessionItem, turn: TurnView | null): boolean {
  if (event.type === "tool_call_start") return event.kind === "edit" || event.kind === "read";
  if (event.type === "tool_call") return ["edit", "read"].includes(toolIn(turn, event.toolCallId)?.kind ?? "");
  if (event.type !== "file_changed" || event.change === "deleted") return false;
  return (turn?.items ?? []).some((item) => item.type === "tool" && item.status !== "failed" && hasDiff(item.content ?? [], event.path));
}

function hasDiff(content: readonly ToolContent[], path: string): boolean {
  return content.some((block) => block.type === "diff" && block.path === path);
}

/** Returns the prefix of the lines of a sub-agent: the title of the tool call that started it. */
export function subagentMargin(parentId: string, turn: TurnView | null, style: Style): string {
  return style("dim", `  [${oneLine(titleIn(turn, parentId) ?? "Sub-agent", SUBAGENT_LENGTH)}] `);
}

/** Returns the tool call that started the sub-agent whose call an event reports. */
function parentToolCallId(event: SessionItem, turn: TurnView | null): string | undefined {
  if (event.type === "tool_call_start") return event.parentToolCallId;
  const isOfCall = ["tool_call", "tool_call_update", "tool_result", "tool_error"].includes(event.type);
  return isOfCall && "toolCallId" in event ? toolIn(turn, event.toolCallId)?.parentId : undefined;
}

function toolIn(turn: TurnView | null, id: string | undefined): ToolItem | undefined {
  return turn?.items.findLast((item): item is ToolItem => item.type === "tool" && item.id === id);
}

/** Returns the lines that a running tool has added to its output, for example the progress of an MCP tool. */
function progressLines(output: unknown, before: unknown): string[] {
  if (typeof output !== "string" || output === before) return [];
  // Of a long output, the gateway keeps only the end.
  const added =
    typeof before !== "string" ? output : output.startsWith(before) ? output.slice(before.length) : output.trimEnd().split("\n").at(-1);
  const lines = (added ?? "").split("\n").filter((line) => line.trim() !== "");
  return lines.slice(-RESULT_LINES).map((line) => `  ${oneLine(line, RESULT_LENGTH)}`);
}

function eventLines(
  event: SessionItem,
  { activeTurn: turn, context }: Pick<SessionView, "activeTurn" | "context">,
  style: Style,
  cwd: string | undefined,
  isBrief: boolean,
): string {
  const titled = (title: string) => oneLine(readableTitle(title, [], { cwd }), TITLE_LENGTH);
  switch (event.type) {
    case "tool_call_start":
      return lacksCommand(event) ? "" : `${style("cyan", "●")} ${titled(event.title ?? event.toolName)}`;
    case "tool_call": {
      const places = (event.locations ?? []).map(({ path, line }) => (line === undefined ? path : `${path}:${line}`));
      const start = titleIn(turn, event.toolCallId) !== undefined ? [] : [`${style("cyan", "●")} ${oneLine(event.toolName, TITLE_LENGTH)}`];
      return [...start, ...(places.length === 0 ? [] : [style("dim", `  ${oneLine(places.join(", "), RESULT_LENGTH)}`)])].join("\n");
    }
    case "tool_call_update": {
      const tool = toolIn(turn, event.toolCallId);
      const { title } = event;
      const start = lacksCommand(tool) && title && title !== tool?.title ? [`${style("cyan", "●")} ${titled(title)}`] : [];
      return [...start, ...progressLines(event.output, tool?.output).map((line) => style("dim", line))].join("\n");
    }
    case "tool_result":
    case "tool_error":
      return endLines(event, turn, style, cwd, isBrief).join("\n");
    case "terminal.complete":
      return style("dim", `    └ ${event.signal === undefined ? `exit ${event.exitCode ?? "unknown"}` : harmless(event.signal)}`);
    case "plan.updated":
      return [style("bold", "Plan"), ...event.entries.map((entry) => planLine(entry, style))].join("\n");
    case "file_changed": {
      const size = event.change === "deleted" ? "" : `, version ${event.iteration}, ${event.size} bytes`;
      return style("dim", `  ${event.change} ${oneLine(event.path, TITLE_LENGTH)}${size}`);
    }
    case "files_skipped":
      return style("yellow", `  ${event.count} changed files have no new version (${oneLine(event.reason, TITLE_LENGTH)})`);
    case "conversation.started": {
      const [agent, user] = [harmless(event.agentType), harmless(event.userId)];
      const text = event.takesOver ? `${agent} takes over the paused work` : `New conversation with ${agent}`;
      const title = style("yellow", isBrief ? `${text}.` : `${text}, ${event.takesOver ? "as chosen" : "started"} by ${user}.`);
      return event.summary === undefined ? title : `${title}\n${style("dim", harmless(event.summary))}`;
    }
    case "session_rewound":
      return [style("yellow", `Turns were rewound by ${harmless(event.userId)}.`), ...leftFiles(event, style)].join("\n");
    case "permission_requested":
    case "question_requested": {
      const asked =
        event.type === "permission_requested" ? permissionLines(event, turn, style, cwd) : [style("bold", marked(event.question))];
      const options = (event.options ?? []).map((option) => ({ ...option, title: option.name }));
      const questions = event.type === "question_requested" && options.length === 0 ? choiceQuestions(event.fields) : [];
      const lists = questions.flatMap(({ text, choices }) => [
        ...(text === "" ? [] : [`  ${marked(text)}`]),
        ...optionLines(choices, style),
      ]);
      return `${style("yellow", "?")} ${[...asked, ...optionLines(options, style), ...lists].join("\n")}`;
    }
    case "approval_resolved": {
      const by = event.byPolicy ? "policy" : harmless(event.userId);
      return style(
        "dim",
        `  ${event.approved ? "allowed" : "rejected"} by ${by}: ${titled(titleIn(turn, event.requestId) ?? event.requestId)}`,
      );
    }
    case "question_answered": {
      const asked = turn?.items.filter((item) => item.type === "request").findLast(({ id }) => id === event.requestId)?.request;
      const question = asked?.type === "question_requested" ? asked : undefined;
      const answer = event.dismissed ? "dismissed" : oneLine(answerText(event.answers, question), RESULT_LENGTH);
      return style("dim", `  answered by ${harmless(event.userId)}: ${answer}`);
    }
    case "steered":
      return `${style("yellow", "↪")} ${harmless(event.content)}${style("dim", `  ${harmless(event.userId)}`)}`;
    case "turn_complete": {
      const reason = event.stopReason === "end_turn" ? "" : `${event.stopReason.replaceAll("_", " ")}, `;
      const empty = event.emptyReason === undefined ? [] : [style("red", harmless(event.emptyReason))];
      const pending = event.background ? [style("cyan", oneLine(backgroundText(event.background), TITLE_LENGTH))] : [];
      return [...unfinished(turn, style), ...empty, style("dim", `— ${reason}${usage(event.usage, context)}`), ...pending].join("\n");
    }
    case "turn_stopped":
      return [...unfinished(turn, style), `${style("yellow", "Stopped.")} ${style("dim", `— ${usage(event.usage, context)}`)}`].join("\n");
    case "turn_error": {
      const advice = event.retryable && event.pause === undefined ? " Running it again may succeed." : "";
      const reason = harmless(failureText(event.message, turn));
      const pause = event.pause === undefined ? [] : [style("yellow", harmless(pauseText(event.pause)))];
      const failure = continuationOf(event) ? [] : [style("red", `The turn failed: ${reason} (${event.code})${advice}`)];
      return [...unfinished(turn, style), ...failure, ...pause].join("\n");
    }
    case "session_state":
      return event.status === "error"
        ? style("red", `The session is in error${event.reason ? `: ${oneLine(event.reason, RESULT_LENGTH)}` : ""}.`)
        : "";
    case "agent.starting":
      if (event.workerLabels) return style("dim", `  The turn is ${oneLine(event.output ?? "waiting for a worker", RESULT_LENGTH)}.`);
      if (event.isWaiting) return style("dim", "  Waiting for another agent to finish: the gateway is at its limit.");
      if (event.output === undefined) return style("dim", `  The agent is starting: ${seconds(event.elapsedMs)}`);
      // Except for the progress of an installation, the output is the log of the agent's program.
      return event.output.startsWith("Installing ") ? style("dim", `  The agent is starting: ${oneLine(event.output, RESULT_LENGTH)}`) : "";
    case "agent.retrying":
      return retryLine(event, event.ts, style);
    case "agent.notice": {
      const title = style(NOTICE_COLORS[event.severity], `! ${harmless(event.title)}`);
      return [title, ...(event.description === undefined ? [] : fewLines(event.description, RESULT_LINES))].join("\n  ");
    }
    case "mcp_server.failed":
      return style("yellow", `The MCP server ${oneLine(event.name, TITLE_LENGTH)} is not available. ${harmless(event.reason)}`);
    case "sandbox.limit_exceeded":
      return style("red", `! ${harmless(event.message)}`);
    case "process.started":
      return style("dim", `  ${event.purpose === "setup" ? "Set-up" : "Command"}: ${oneLine(event.command, RESULT_LENGTH)}`);
    case "process.output":
      return style("dim", `  ${fewLines(event.data, RESULT_LINES).join("\n  ")}`);
    case "process.exited":
      return event.exitCode === 0 ? "" : style("red", `  The command failed: ${harmless(event.message ?? `exit code ${event.exitCode}`)}`);
    case "checkpoint.failed":
      return style("yellow", `No checkpoint was stored. ${harmless(event.message)}`);
    case "files_lost":
      return style("yellow", lossText(event));
    case "files_unstored":
      return style("yellow", UNSTORED_WARNING);
    case "files_stored":
      return style("dim", "  The files are stored again.");
    case "changes.discarded":
      if (event.landingId !== undefined) return style("dim", `  ${harmless(event.userId)} discarded the repair (${event.discardId})`);
      return style("dim", `  ${harmless(`${event.userId} discarded changes of ${event.path} (${event.discardId})`)}`);
    case "changes.restored":
      return style("dim", `  ${harmless(`${event.userId} restored the changes of ${event.path}`)}`);
    case "commit.created":
      return style(
        "dim",
        `  ${harmless(event.doneBy ?? event.userId)} committed ${event.commit.slice(0, 7)} ${oneLine(event.subject, TITLE_LENGTH)}`,
      );
    case "branch.updated":
      return style("dim", `  ${harmless(`${event.doneBy ?? event.userId} ${updateText(event)}`)}`);
    case "commit.delivered":
      return style(
        "dim",
        `  ${harmless(`${event.doneBy ?? event.userId} delivered ${event.commit.slice(0, 7)}: ${event.how} ${event.branch ?? ""}`).trimEnd()}`,
      );
    case "pull_request.updated": {
      const { number, state, checks, url } = event.pullRequest;
      const failed = checks.filter((check) => check.state === "failed").map(({ name }) => `, ${name} failed`);
      return style("dim", `  ${harmless(`Pull request #${number} is ${state}${failed.join("")}: ${url}`)}`);
    }
    case "comparison.updated":
      return event.state === "ready" ? style("dim", `  A comparison is ready: diminuendo compare show ${event.comparisonId}`) : "";
    case "tests.updated":
      return style("dim", `  Tests: ${event.status.replace("_", " ")}.`);
    case "landing.updated": {
      const text = oneLine(`Landing: ${landingStep(event.landing)}. ${event.landing.message ?? ""}`, OUTPUT_LENGTH);
      return style(event.landing.state === "held" ? "yellow" : "dim", `  ${text}`);
    }
    case "review.updated":
      return "";
    case "context.restored":
      return event.isIntended ? "" : contextLine(event, style);
    case "sandbox.provisioning":
    case "sandbox.init":
    case "sandbox.removed":
      return style("dim", `  ${event.type.replace(".", " ")}${event.message ? `: ${oneLine(event.message, RESULT_LENGTH)}` : ""}`);
    case "reset":
      return style("yellow", "The session's log was replaced. All events of the new log follow.");
    default:
      return "";
  }
}

/** Formats a wait for the model, as of a time in Unix milliseconds. */
export function retryLine({ reason, retryAt, message }: ModelRetry, now: number, style: Style): string {
  const why = message === undefined ? "" : style("dim", ` Reason: ${oneLine(message, RESULT_LENGTH)}`);
  return `${style("yellow", `${RETRY_REASONS[reason]} Retrying in ${seconds(Math.max(1000, retryAt - now))}.`)}${why}`;
}

/** Returns a line for each tool call that is still open at the end of its turn. Only logs of version 0.1.0 have any. */
function unfinished(turn: TurnView | null, style: Style): string[] {
  return (turn?.items ?? []).flatMap((item) =>
    item.type === "tool" && (item.status === "pending" || item.status === "in_progress")
      ? [`${style("yellow", INTERRUPTED_MARK)} ${oneLine(titleOf(item), TITLE_LENGTH)}: interrupted`]
      : [],
  );
}

/** Returns the lines about the files that a rewind has left alone. */
function leftFiles({ filesLeft = 0, pathsLeft = [] }: SessionRewound, style: Style): string[] {
  if (filesLeft === 0) return [];
  const unnamed = filesLeft - pathsLeft.length;
  return [
    style("yellow", "Files that were left unchanged, because their earlier content is unknown or not stored:"),
    ...pathsLeft.map((path) => `  ${oneLine(path, TITLE_LENGTH)}`),
    ...(unnamed > 0 ? [style("dim", `  … ${unnamed} not named`)] : []),
  ];
}

/** Returns the title of a tool call or request. */
function titleIn(turn: TurnView | null, id: string): string | undefined {
  const item = turn?.items.findLast((candidate) => (candidate.type === "tool" || candidate.type === "request") && candidate.id === id);
  if (item?.type === "tool") return titleOf(item);
  if (item?.type !== "request" || item.request === undefined) return undefined;
  return item.request.type === "permission_requested" ? item.request.title : item.request.question;
}

function seconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}

/** Describes how an agent got its context after a restart. Nothing is shown if it loaded its former session. */
function contextLine({ how, messages, leftOut = 0, reason }: ContextRestored, style: Style): string {
  if (how === "loaded") return "";
  if (how === "lost") {
    const why = reason === undefined ? "" : `: ${oneLine(reason, RESULT_LENGTH)}`;
    return style("yellow", `The agent was restarted and does not know the earlier conversation${why}`);
  }
  const older = leftOut === 0 ? "" : ` ${leftOut} older ones were omitted.`;
  return style("dim", `  The agent was restarted with the last ${messages} messages of the conversation.${older}`);
}

/** Returns the line of a tool call that has ended, with its result, and what people need of its output. */
function endLines(event: ToolResult | ToolError, turn: TurnView | null, style: Style, cwd: string | undefined, isBrief: boolean): string[] {
  const { toolCallId: id } = event;
  const known = toolIn(turn, id) ?? { type: "tool", key: id, id, terminals: [] };
  const tool: ToolItem =
    event.type === "tool_error"
      ? { ...known, status: event.interrupted ? "interrupted" : "failed", error: event.message }
      : {
          ...known,
          status: "completed",
          output: event.output,
          ...(event.content && { content: event.content }),
          ...(event.inBackground && { inBackground: true }),
        };
  const { kind, title, result, hasFailed, text, diffs, added, removed } = summaryOf(tool, { cwd });
  const counts = [added > 0 && `+${added}`, removed > 0 && `−${removed}`].filter(Boolean).join(" ");
  const took = event.type === "tool_result" && (event.durationMs ?? 0) >= 1000 && seconds(event.durationMs ?? 0);
  const facts = [oneLine(result, RESULT_LENGTH), counts, took, tool.allowedByRule && "always allowed"].filter(Boolean);
  const isShown = text !== "" && text !== result && (hasFailed || !["read", "search", "plan"].includes(kind));
  // A command reports its failure at the end.
  const lines = hasFailed && kind === "execute" ? harmless(text).split("\n").slice(-RESULT_LINES) : fewLines(text, RESULT_LINES);
  const asked = (turn?.items ?? []).flatMap((item) =>
    item.type === "request" && item.request?.type === "permission_requested" && item.request.toolCallId === id
      ? (item.request.content ?? [])
      : [],
  );
  const unseen = diffs.filter(({ path }) => !isBrief || !hasDiff(asked, path));
  const isNamed = (path: string) => isBrief && diffs.length === 1 && title.includes(path);
  return [
    `${markOf(tool, hasFailed, style)} ${oneLine(title, TITLE_LENGTH)}${style("dim", facts.map((fact) => ` · ${fact}`).join(""))}`,
    ...(isShown ? lines.map((line) => `  ${line.length > OUTPUT_LENGTH ? oneLine(line, OUTPUT_LENGTH) : line}`) : []),
    ...unseen.flatMap((block) => changeLines(block, style, DIFF_LINES).slice(isNamed(block.path) ? 1 : 0)),
  ];
}

function markOf({ status, inBackground }: ToolItem, hasFailed: boolean, style: Style): string {
  if (status === "interrupted") return style("yellow", INTERRUPTED_MARK);
  if (hasFailed) return style("red", "✗");
  return inBackground ? style("cyan", "…") : style("green", "✓");
}

/** Describes everything that a permission allows. Nothing is cut or hidden. */
function permissionLines(event: PermissionRequested, turn: TurnView | null, style: Style, cwd: string | undefined): string[] {
  const { text, isCommand, note, plan, details, content } = subjectOf(event, { sessionId: event.sessionId, cwd });
  const indented = (lines: string) => marked(lines.trimEnd()).replace(/^/gm, "  ");
  // Codex also writes its plan as a message.
  const isPrinted = turn?.items.findLast((item) => item.type === "text")?.text.trim() === plan?.trim();
  return [
    style("bold", plan !== null ? "Approve this plan?" : indented(isCommand ? `Run ${text}` : text).trimStart()),
    ...(note === null ? [] : [style("dim", indented(note))]),
    ...(plan === null || isPrinted ? [] : [styledPlan(indented(plan), style)]),
    ...details.map(([name, value]) => indented(`${name}: ${value.replaceAll("\n", "\n  ")}`)),
    ...content.flatMap((block) =>
      block.type === "diff" ? changeLines(block, style) : block.type === "text" ? indented(withoutFence(block.text)) : [],
    ),
  ];
}

/** Shows the headings, emphasis and code of Markdown with the styles of a terminal. Code blocks stay as they are. */
function styledPlan(plan: string, style: Style): string {
  return plan.replace(
    /```[^`]*```|`([^`\n]+)`|\*\*([^*\n]+)\*\*|(?<=^ {2})#+ (.+)/gm,
    (whole, code?: string, strong?: string, heading?: string) => {
      const bold = strong ?? heading;
      return code !== undefined ? style("cyan", code) : bold !== undefined ? style("bold", bold) : whole;
    },
  );
}

function planLine({ content, status }: PlanEntry, style: Style): string {
  const text = oneLine(content, TITLE_LENGTH);
  if (status === "completed") return `  ${style("green", "[x]")} ${style("dim", text)}`;
  return status === "in_progress" ? `  ${style("yellow", "[~]")} ${text}` : `  [ ] ${text}`;
}

/** Formats the path and the changed lines of a file. */
function changeLines({ path, oldText, newText }: DiffBlock, style: Style, maxLines = Number.POSITIVE_INFINITY): string[] {
  const lines = diffLines(oldText, newText);
  const shown = lines.slice(0, maxLines).map((diffLine) => `  ${paintDiff(diffLine, style)}`);
  const rest = lines.length > maxLines ? [style("dim", `  … ${lines.length - maxLines} more lines`)] : [];
  const remark = lines.length === 0 ? [style("dim", `  (${remarkWithoutLines(oldText, newText)})`)] : [];
  return [style("bold", `  ${marked(path).replaceAll("\n", "\\n")}`), ...shown, ...rest, ...remark];
}

function paintDiff({ kind, text }: DiffLine, style: Style): string {
  const shown = marked(text);
  switch (kind) {
    case "added":
      return style("green", `+ ${shown}`);
    case "removed":
      return style("red", `- ${shown}`);
    case "same":
      return `  ${shown}`;
    case "gap":
      return style("dim", "  …");
  }
}

function usage(used: TurnUsage, context: ContextSize | undefined): string {
  const { inputTokens, cacheWriteTokens, outputTokens } = used;
  const price = harmless(usageCost(used, ", "));
  const written = cacheWriteTokens === undefined ? "" : ` (${cacheWriteTokens} written to the cache)`;
  const size = context === undefined ? "" : `; context ${context.used} of ${context.size} tokens`;
  return `${inputTokens} tokens in${written}, ${outputTokens} out${price && `, ${price}`}${size}`;
}

/** Numbers options. Explanations are not shortened, because the choice depends on them. */
function optionLines(options: readonly Omit<Choice, "value">[], style: Style): string[] {
  return options.map(({ title, description }, index) => {
    const detail = description ? style("dim", `  ${oneLine(marked(description), Number.POSITIVE_INFINITY)}`) : "";
    return `  ${index + 1}) ${oneLine(marked(title), TITLE_LENGTH)}${detail}`;
  });
}
