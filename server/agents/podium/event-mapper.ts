import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { PermissionOption, PlanEntry, QuestionOption } from "../../../generated/gateway/types.ts";
import { safeMessage, truncate } from "../../core/security/error-message.ts";
import { type Fields, isRecord, objectsIn, omitUndefined } from "../../core/util/objects.ts";
import type { AgentEvent, AgentPermission, AgentQuestion } from "../runtime/agent-runtime.ts";
import type { TurnOutcome } from "../runtime/turn-outcome.ts";
import { firstCount, firstText, type PodiumMessage } from "./podium-messages.ts";

/** Effect of a message on the running turn. */
export type MappedMessage =
  | { readonly kind: "text" | "thought"; readonly text: string }
  | { readonly kind: "event"; readonly event: AgentEvent }
  | { readonly kind: "question"; readonly requestId: string; readonly question: AgentQuestion }
  | { readonly kind: "permission"; readonly requestId: string; readonly permission: AgentPermission }
  /** The agent no longer needs the answer to a request. */
  | { readonly kind: "resolved"; readonly requestId: string }
  /** `text` is the agent's whole answer, if the message has it. */
  | { readonly kind: "end"; readonly outcome: TurnOutcome; readonly text: string };

/** Converts a message. `plan` is the agent's plan so far. */
type Mapping = (content: Fields, plan: readonly PlanEntry[]) => MappedMessage[];

const NAME_LENGTH = 200;
const QUESTION_LENGTH = 10_000;
const MAX_OPTIONS = 50;

/** Offered if a permission request names no options. */
const YES_OR_NO: readonly PermissionOption[] = [
  { optionId: "approve", name: "Allow", kind: "allow_once" },
  { optionId: "reject", name: "Reject", kind: "reject_once" },
];

/** Effects by event type. Other types only count as activity, such as `thinking_complete`, which repeats the text. */
const MAPPINGS: Readonly<Record<string, Mapping>> = {
  update: textDelta,
  stream_update: textDelta,
  text_delta: textDelta,
  complete: completed,
  stream_end: completed,
  stream_complete: completed,
  error: (content) => {
    const message = safeMessage(firstText(content, "message", "error", "text") ?? "The agent has failed.");
    return [{ kind: "end", outcome: { kind: "failed", code: "AGENT_FAILED", message }, text: "" }];
  },
  thinking_progress: thought,
  thinking_update: thought,
  tool_call_start: (content) => {
    const toolName = firstText(content, "tool_name", "name") ?? "";
    return event({ type: "tool_call_start", toolCallId: toolCallIdOf(content), toolName });
  },
  tool_call_delta: (content) => {
    const delta = firstText(content, "delta", "arguments", "text");
    return delta === undefined ? [] : event({ type: "tool_call_delta", toolCallId: toolCallIdOf(content), delta });
  },
  tool_call: (content) => {
    const input = content["input"] ?? content["arguments"] ?? content["args"] ?? {};
    return event({ type: "tool_call", toolCallId: toolCallIdOf(content), toolName: firstText(content, "tool_name", "name") ?? "", input });
  },
  tool_result: (content) => {
    const output = content["result"] ?? content["output"] ?? null;
    const durationMs = firstCount(content, "duration_ms");
    return event({ type: "tool_result", toolCallId: toolCallIdOf(content), output, ...omitUndefined({ durationMs }) });
  },
  tool_error: (content) => {
    const message = safeMessage(firstText(content, "error", "message") ?? "The tool has failed.");
    return event({ type: "tool_error", toolCallId: toolCallIdOf(content), message });
  },
  tool_question_requested: asked,
  question_requested: asked,
  tool_permission_requested: permissionAsked,
  permission_requested: permissionAsked,
  tool_approval_resolved: resolved,
  approval_resolved: resolved,
  terminal_stream: (content) => {
    const data = firstText(content, "data", "output", "text");
    const stream = content["stream"] === "stderr" ? "stderr" : "stdout";
    return data === undefined ? [] : event({ type: "terminal.stream", terminalId: terminalIdOf(content), stream, data });
  },
  terminal_complete: (content) => {
    return event({ type: "terminal.complete", terminalId: terminalIdOf(content), ...omitUndefined({ exitCode: exitCodeOf(content) }) });
  },
  sandbox_provisioning: (content) => event({ type: "sandbox.provisioning", ...sandboxFields(content) }),
  sandbox_init: (content) => event({ type: "sandbox.init", ...sandboxFields(content) }),
  sandbox_removed: (content) => event({ type: "sandbox.removed", ...sandboxFields(content) }),
  plan_created: planned,
  plan_revised: planned,
  plan_step_started: (content, plan) => stepped(content, plan, "in_progress"),
  plan_step_completed: (content, plan) => stepped(content, plan, "completed"),
};

/** Converts a message of a coordinator to its effects on the turn. Pure. */
export function mapMessage({ type, content }: PodiumMessage, plan: readonly PlanEntry[]): MappedMessage[] {
  return Object.hasOwn(MAPPINGS, type) ? (MAPPINGS[type]?.(content, plan) ?? []) : [];
}

function event(mapped: AgentEvent): MappedMessage[] {
  return [{ kind: "event", event: mapped }];
}

function textDelta(content: Fields): MappedMessage[] {
  const text = firstText(content, "text", "delta", "token");
  return text === undefined ? [] : [{ kind: "text", text }];
}

function thought(content: Fields): MappedMessage[] {
  const text = firstText(content, "text", "thinking", "delta");
  return text === undefined ? [] : [{ kind: "thought", text }];
}

function completed(content: Fields): MappedMessage[] {
  const usage = isRecord(content["usage"]) ? content["usage"] : content;
  const [inputTokens, outputTokens] = [firstCount(usage, "input_tokens"), firstCount(usage, "output_tokens")];
  const isReported = inputTokens !== undefined || outputTokens !== undefined;
  return [
    ...(isReported ? event({ type: "usage.updated", inputTokens: inputTokens ?? 0, outputTokens: outputTokens ?? 0 }) : []),
    { kind: "end", outcome: { kind: "complete", stopReason: "end_turn" }, text: firstText(content, "final_text", "text") ?? "" },
  ];
}

function asked(content: Fields): MappedMessage[] {
  const question = truncate(firstText(content, "question", "text", "message") ?? "The agent has a question.", QUESTION_LENGTH);
  const options: QuestionOption[] = offersIn(content).map(({ optionId, name }) => ({ optionId, name }));
  const fields = isRecord(content["fields"]) ? { fields: content["fields"] } : {};
  return [{ kind: "question", requestId: requestIdOf(content), question: { question, ...fields, ...(options.length > 0 && { options }) } }];
}

function permissionAsked(content: Fields): MappedMessage[] {
  const toolName = firstText(content, "tool_name");
  const title = truncate(
    firstText(content, "title", "question", "message") ?? `The agent asks to use ${toolName ?? "a tool"}.`,
    NAME_LENGTH,
  );
  const offered = offersIn(content).map(({ optionId, name, kind }): PermissionOption => ({ optionId, name, kind: permissionKind(kind) }));
  const toolCallId = firstText(content, "tool_call_id") === undefined ? undefined : toolCallIdOf(content);
  const permission = { title, options: offered.length > 0 ? offered : [...YES_OR_NO] };
  const input = content["input"];
  return [
    {
      kind: "permission",
      requestId: requestIdOf(content),
      permission: { ...permission, ...omitUndefined({ toolCallId, toolName, input }) },
    },
  ];
}

function resolved(content: Fields): MappedMessage[] {
  return [{ kind: "resolved", requestId: requestIdOf(content) }];
}

function planned(content: Fields): MappedMessage[] {
  const entries = objectsIn(content["steps"]).map((step): PlanEntry => {
    const status = step["status"];
    return {
      content: firstText(step, "content", "title", "description") ?? "",
      priority: "medium",
      status: status === "completed" || status === "in_progress" ? status : "pending",
    };
  });
  return event({ type: "plan.updated", entries });
}

function stepped(content: Fields, plan: readonly PlanEntry[], status: PlanEntry["status"]): MappedMessage[] {
  const index = firstCount(content, "step_index", "index", "step");
  if (index === undefined || index >= plan.length) return [];
  return event({ type: "plan.updated", entries: plan.map((entry, at) => (at === index ? { ...entry, status } : entry)) });
}

/** Reads the options of a request: texts, or objects with an ID and a label. */
function offersIn(content: Fields): { optionId: string; name: string; kind: unknown }[] {
  const { options } = content;
  if (!Array.isArray(options)) return [];
  return options.slice(0, MAX_OPTIONS).flatMap((option: unknown) => {
    const fields = isRecord(option) ? option : { id: option };
    const optionId = firstText(fields, "id", "option_id", "value", "label");
    if (optionId === undefined || optionId.length > SCALARS.OptionId.maxLength) return [];
    return [{ optionId, name: truncate(firstText(fields, "label", "name") ?? optionId, NAME_LENGTH), kind: fields["kind"] }];
  });
}

function permissionKind(kind: unknown): PermissionOption["kind"] {
  const known: readonly unknown[] = ["allow_once", "allow_always", "reject_always"] satisfies PermissionOption["kind"][];
  // An option of an unknown kind must not be taken for a permission.
  return known.includes(kind) ? (kind as PermissionOption["kind"]) : "reject_once";
}

function sandboxFields(content: Fields): { sandboxId: string; message?: string } {
  const message = firstText(content, "message", "status");
  return { sandboxId: firstText(content, "sandbox_id", "id") ?? "sandbox", ...omitUndefined({ message }) };
}

function exitCodeOf(content: Fields): number | undefined {
  const code = content["exit_code"];
  return Number.isSafeInteger(code) ? (code as number) : undefined;
}

function toolCallIdOf(content: Fields): string {
  return (firstText(content, "tool_call_id", "id") ?? "tool").slice(0, SCALARS.ToolCallId.maxLength);
}

function terminalIdOf(content: Fields): string {
  return firstText(content, "terminal_id", "id") ?? "terminal";
}

/** The ID that an answer refers to. */
function requestIdOf(content: Fields): string {
  return firstText(content, "request_id", "question_id", "id", "tool_call_id") ?? "";
}
