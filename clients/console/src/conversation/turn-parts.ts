import type { ApprovalResolved, PendingRequest, QuestionAnswered, QuestionRequested } from "#sdk";
import { isContinued, type ToolItem, type TurnItem, type TurnView } from "#sdk/view";

/** Answer by which agents signal to automations that there is nothing to report. */
const NOTHING_TO_REPORT = "NOTHING_TO_REPORT";

/** A part of a turn as it is drawn. */
export type TurnPart =
  | { readonly kind: "item"; readonly key: string; readonly item: Exclude<TurnItem, ToolItem | { type: "request" }> }
  | { readonly kind: "tool"; readonly key: string; readonly tool: ToolItem; readonly permission: Permission | undefined }
  /** Neighbouring tool calls that only looked at something. */
  | { readonly kind: "looks"; readonly key: string; readonly tools: readonly ToolItem[] }
  /** The work of a sub-agent. It follows the tool call that started it, if that is in the same turn. */
  | { readonly kind: "subagent"; readonly key: string; readonly parts: readonly TurnPart[] }
  | { readonly kind: "question"; readonly key: string; readonly question: QuestionRequested; readonly answer: QuestionAnswered }
  | { readonly kind: "permission"; readonly key: string; readonly title: string; readonly answer: ApprovalResolved };

/** The answer to the permission request of a tool call; `waiting` while there is none. */
export type Permission = ApprovalResolved | "waiting";

const LOOKS = new Set(["read", "search", "fetch"]);

/**
 * Returns the parts of a turn: successful reads and searches are joined, permissions belong to their tool calls, and the work of
 * each sub-agent is nested. Open requests are left out, as they stand above the text field. Pure.
 */
export function turnParts(items: readonly TurnItem[]): TurnPart[] {
  const permissions = new Map<string, Permission>();
  /** Tool calls whose change an open request shows. */
  const previewed = new Set<string>();
  const tools = new Set(items.flatMap((item) => (item.type === "tool" ? [item.id] : [])));
  const toolOf = (request: PendingRequest | undefined) =>
    request?.type === "permission_requested" && tools.has(request.toolCallId ?? "") ? request.toolCallId : undefined;
  for (const item of items) {
    const tool = item.type === "request" ? toolOf(item.request) : undefined;
    if (item.type !== "request" || tool === undefined) continue;
    permissions.set(tool, item.answer?.type === "approval_resolved" ? item.answer : "waiting");
    const content = item.request?.type === "permission_requested" && item.answer === undefined ? item.request.content : undefined;
    if (content?.some(({ type }) => type === "diff")) previewed.add(tool);
  }
  const parents = new Set(items.map(parentToolCallId));
  const outermost: TurnPart[] = [];
  const nested = new Map<string, TurnPart[]>();
  const nest = (parentId: string, outer: TurnPart[]) => {
    const known = nested.get(parentId);
    if (known !== undefined) return known;
    const parts: TurnPart[] = [];
    nested.set(parentId, parts);
    outer.push({ kind: "subagent", key: `work of ${parentId}`, parts });
    return parts;
  };
  for (const item of items) {
    const parentId = parentToolCallId(item);
    const parts = parentId === undefined ? outermost : nest(parentId, outermost);
    const last = parts.at(-1);
    if (item.type === "tool") {
      const permission = permissions.get(item.id);
      const isLook = item.status === "completed" && permission === undefined && LOOKS.has(item.kind ?? "");
      if (isLook && last?.kind === "looks") parts[parts.length - 1] = { ...last, tools: [...last.tools, item] };
      else if (isLook) parts.push({ kind: "looks", key: item.key, tools: [item] });
      else parts.push({ kind: "tool", key: item.key, tool: previewed.has(item.id) ? withoutDiffs(item) : item, permission });
      if (parents.has(item.id)) nest(item.id, parts);
    } else if (last?.kind === "item" && "text" in last.item && "text" in item && isContinued(last.item, item)) {
      // Another agent has interrupted the text.
      parts[parts.length - 1] = { ...last, item: { ...last.item, text: last.item.text + item.text } };
    } else if (item.type !== "request") {
      parts.push({ kind: "item", key: item.key, item });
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

function withoutDiffs(tool: ToolItem): ToolItem {
  return { ...tool, content: (tool.content ?? []).filter(({ type }) => type !== "diff") };
}

function parentToolCallId(item: TurnItem): string | undefined {
  return "parentId" in item ? item.parentId : undefined;
}

/** Whether an automation has looked in, and the agent had nothing to report. Pure. */
export function isQuiet({ start, end, items }: Pick<TurnView, "start" | "end" | "items">): boolean {
  if (end?.type !== "turn_complete" || start?.text.includes(NOTHING_TO_REPORT) !== true) return false;
  const answer = items.findLast((item) => item.type === "text");
  return answer?.type === "text" && /^\W*NOTHING_TO_REPORT\W*$/.test(answer.text.trimEnd().split("\n").at(-1) ?? "");
}
