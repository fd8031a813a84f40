import type { ApprovalResolved, PendingRequest, QuestionAnswered, QuestionRequested } from "#sdk";
import { isContinued, type ThoughtItem, type ToolItem, type TurnItem, type TurnView } from "#sdk/view";
import type { CallSummary } from "../../../shared/call-summary.ts";
import { planOf } from "../../../shared/request-subject.ts";
import { counted } from "../page/format.ts";

/** Answer by which agents signal to automations that there is nothing to report. */
const NOTHING_TO_REPORT = "NOTHING_TO_REPORT";

/** File outside the workspace in which Claude Code keeps a plan, under a random name. */
const PLAN_FILE = /^\/.*\/\.?claude\/plans\/[^/]+\.md$/;

/** A tool call in a turn. */
export interface CallPart {
  readonly kind: "tool";
  readonly key: string;
  readonly tool: ToolItem;
  readonly permission: Permission | undefined;
  /** The work of the sub-agent that it has started. */
  readonly work?: readonly TurnPart[];
}

/** A part of a turn as it is drawn. */
export type TurnPart =
  | { readonly kind: "item"; readonly key: string; readonly item: Exclude<TurnItem, ToolItem | ThoughtItem | { type: "request" }> }
  | CallPart
  | { readonly kind: "thought"; readonly key: string; readonly thought: Pick<ThoughtItem, "text" | "startedAt" | "endedAt"> }
  | { readonly kind: "question"; readonly key: string; readonly question: QuestionRequested; readonly answer: QuestionAnswered }
  | { readonly kind: "permission"; readonly key: string; readonly title: string; readonly answer: ApprovalResolved };

/** A tool call or a thought. */
export type Step = Extract<TurnPart, { kind: "tool" | "thought" }>;

/** Steps that follow each other, or a part between them. */
export type TurnBlock = Exclude<TurnPart, Step> | { readonly kind: "run"; readonly key: string; readonly steps: readonly Step[] };

/** The answer to the permission request of a tool call; `waiting` while there is none. */
export type Permission = ApprovalResolved | "waiting";

/**
 * Returns the parts of a turn: permissions and the work of sub-agents belong to their tool calls. Open requests are left out, as they stand
 * above the text field. Pure.
 */
export function turnParts(items: readonly TurnItem[]): TurnPart[] {
  const permissions = new Map<string, Permission>();
  const tools = new Set(items.flatMap((item) => (item.type === "tool" ? [item.id] : [])));
  const toolOf = (request: PendingRequest | undefined) =>
    request?.type === "permission_requested" && tools.has(request.toolCallId ?? "") ? request.toolCallId : undefined;
  for (const item of items) {
    const tool = item.type === "request" ? toolOf(item.request) : undefined;
    if (item.type !== "request" || tool === undefined) continue;
    permissions.set(tool, item.answer?.type === "approval_resolved" ? item.answer : "waiting");
  }
  const parents = new Set(items.map(parentToolCallId));
  const questions = new Set(
    items.flatMap((item) => (item.type === "request" && item.request?.type === "question_requested" ? item.request.question : [])),
  );
  const outermost: TurnPart[] = [];
  const nested = new Map<string, TurnPart[]>();
  const addCall = (tool: ToolItem, parts: TurnPart[]) => {
    const work: TurnPart[] = [];
    const isParent = parents.has(tool.id) && !nested.has(tool.id);
    if (isParent) nested.set(tool.id, work);
    parts.push({ kind: "tool", key: tool.key, tool, permission: permissions.get(tool.id), ...(isParent ? { work } : {}) });
    return work;
  };
  for (const item of items) {
    const parentId = parentToolCallId(item);
    const parts = parentId === undefined ? outermost : (nested.get(parentId) ?? addCall(earlierCall(parentId), outermost));
    if (item.type === "tool") {
      // Claude Code also reports a question as a tool call.
      if (item.kind === "other" && questions.has(item.title ?? "") && !permissions.has(item.id)) continue;
      // Codex also writes its plan as a message.
      const last = parts.at(-1);
      if (last?.kind === "item" && last.item.type === "text" && last.item.text.trim() === planOf(item)?.trim()) parts.pop();
      addCall(item, parts);
    } else if (item.type !== "request") {
      addItem(item, parts);
    } else {
      const { key, request, answer } = item;
      if (answer?.type === "question_answered" && request?.type === "question_requested") {
        parts.push({ kind: "question", key, question: request, answer });
      } else if (answer?.type === "approval_resolved" && request?.type === "permission_requested" && toolOf(request) === undefined) {
        parts.push({ kind: "permission", key, title: request.title, answer });
      }
    }
  }
  return outermost;
}

function addItem(item: Exclude<TurnItem, ToolItem | { type: "request" }>, parts: TurnPart[]): void {
  const last = parts.at(-1);
  const { key } = item;
  if (item.type === "thought") parts.push({ kind: "thought", key, thought: item });
  else if (item.type === "subagent" && item.kind === "thought") {
    if (last?.kind === "thought") parts[parts.length - 1] = { ...last, thought: { text: last.thought.text + item.text, endedAt: 0 } };
    else parts.push({ kind: "thought", key, thought: { text: item.text, endedAt: 0 } });
  } else if (last?.kind === "item" && "text" in last.item && "text" in item && isContinued(last.item, item)) {
    // Another agent has interrupted the text.
    parts[parts.length - 1] = { ...last, item: { ...last.item, text: last.item.text + item.text } };
  } else parts.push({ kind: "item", key, item });
}

/** Returns a substitute for the tool call of an earlier turn whose sub-agent still works. */
function earlierCall(id: string): ToolItem {
  return { type: "tool", key: `work of ${id}`, id, title: "Sub-agent", kind: "think", status: "completed", terminals: [] };
}

/** Joins the tool calls and thoughts that follow each other. A plan stands alone, and blank text separates nothing. Pure. */
export function turnBlocks(parts: readonly TurnPart[]): TurnBlock[] {
  const blocks: TurnBlock[] = [];
  let steps: Step[] | null = null;
  for (const part of parts) {
    if (part.kind === "item" && part.item.type === "text" && part.item.media === undefined && !/\S/.test(part.item.text)) continue;
    if (part.kind !== "tool" && part.kind !== "thought") {
      blocks.push(part);
      steps = null;
      continue;
    }
    const isPlan = part.kind === "tool" && planOf(part.tool) !== null;
    if (steps === null || isPlan) {
      steps = [];
      blocks.push({ kind: "run", key: part.key, steps });
    }
    steps.push(part);
    if (isPlan) steps = null;
  }
  return blocks;
}

/** Describes what some calls have done, for example `Edited cart.js, ran 2 commands, read 5 files`. Pure. */
export function runTitle(calls: readonly Pick<CallSummary, "kind" | "title" | "diffs">[]): string {
  const edited = new Set(calls.flatMap(({ diffs }) => diffs.map(({ path }) => path)));
  const rest = calls.filter(({ diffs }) => diffs.length === 0);
  const count = (...kinds: string[]) => rest.filter(({ kind }) => kinds.includes(kind)).length;
  const read = new Set(rest.flatMap(({ kind, title }) => (kind === "read" ? [title.replace(/ \(.*\)$/, "")] : [])));
  const [commands, searches] = [count("execute"), count("search")];
  const others = rest.length - count("execute", "search", "read");
  const names = [...edited].map((path) => (PLAN_FILE.test(path) ? "the plan" : path.slice(path.lastIndexOf("/") + 1)));
  const listed = names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} more`] : names;
  const phrases = [
    edited.size > 0 && `edited ${new Intl.ListFormat("en-GB").format(listed)}`,
    commands > 0 && `ran ${counted(commands, "command")}`,
    read.size > 0 && `read ${counted(read.size, "file")}`,
    searches > 0 && counted(searches, "search", "searches"),
    others > 0 && counted(others, others === calls.length ? "tool call" : "other call"),
  ];
  return phrases
    .filter(Boolean)
    .join(", ")
    .replace(/^./, (letter) => letter.toUpperCase());
}

/** Whether a tool has edited a file of the workspace. The session counts its changes only at a checkpoint. Pure. */
export function hasEdits(items: readonly TurnItem[]): boolean {
  const blocks = items.flatMap((item) => (item.type === "tool" && item.status === "completed" && item.content) || []);
  return blocks.some((block) => block.type === "diff" && !block.path.startsWith("/"));
}

/** Whether an open request or an unfinished thought shows what a running turn is doing. Pure. */
export function showsActivity(items: readonly TurnItem[]): boolean {
  const last = items.at(-1);
  const isThinking = last?.type === "thought" && last.endedAt === undefined;
  return isThinking || items.some((item) => item.type === "request" && item.answer === undefined);
}

function parentToolCallId(item: TurnItem): string | undefined {
  return "parentId" in item ? item.parentId : undefined;
}

/** Whether an automation has looked in, and neither the agent nor a request for consent needs attention. Pure. */
export function isQuiet({ start, end, items }: Pick<TurnView, "start" | "end" | "items">): boolean {
  if (end?.type !== "turn_complete" || start?.text.includes(NOTHING_TO_REPORT) !== true) return false;
  if (items.some((item) => item.type === "note" && item.event.type === "agent.notice" && item.event.consent !== undefined)) return false;
  const answer = items.findLast((item) => item.type === "text");
  return answer?.type === "text" && /^\W*NOTHING_TO_REPORT\W*$/.test(answer.text.trimEnd().split("\n").at(-1) ?? "");
}
