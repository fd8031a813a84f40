import {
  type CreateElicitationRequest,
  type CreateElicitationResponse,
  RequestError,
  type RequestPermissionRequest,
  type RequestPermissionResponse,
} from "@agentclientprotocol/sdk";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { PermissionOption } from "../../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../../generated/runtime/validation.ts";
import { withoutMiddle } from "../../../../packages/strings/without-middle.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { isRecord } from "../../../core/util/objects.ts";
import type { AgentContext, AgentPermission, TurnOutput } from "../../runtime/agent-runtime.ts";
import type { RequestAnswer } from "../../runtime/turn-outcome.ts";
import type { AcpTurn } from "../acp-turn.ts";
import { keepLargeMedia } from "../updates/content-blocks.ts";
import { hasGap } from "../updates/oversized-line.ts";
import type { PlanApproval } from "./plan-approval.ts";
import { withReplacedTexts } from "./replaced-texts.ts";

/** Maximum length of a question, in code points. */
const QUESTION_LENGTH = 10_000;
const NAME_LENGTH = 200;
/** Maximum length of an `optionId`. */
const OPTION_ID_LENGTH = SCALARS.OptionId.maxLength;
const MAX_OPTIONS = 50;
/** Maximum size of a form as JSON, in bytes. */
const FORM_BYTES = 64 * 1024;
/** Maximum size of a tool's input to which permission rules apply, as JSON in bytes. */
const RULE_INPUT_BYTES = 64 * 1024;

const CANCELLED: RequestPermissionResponse = { outcome: { outcome: "cancelled" } };

/** State of an agent that is needed to answer its requests for permission. */
export interface PermissionContext {
  /** Absolute path of the workspace. */
  readonly root: string;
  /** The running turn. */
  readonly turn: AcpTurn | null;
  readonly keepFile: AgentContext["keepFile"];
  readonly isAllowed: AgentContext["isAllowed"];
  readonly planApproval: Pick<PlanApproval, "ask">;
}

/**
 * Answers `session/request_permission`. If the user dismisses the request, it is rejected once.
 *
 * @param withdrawn aborted when the agent cancels its request
 */
export async function requestPermission(
  { root, turn, keepFile, isAllowed, planApproval }: PermissionContext,
  { toolCall, options }: RequestPermissionRequest,
  withdrawn: AbortSignal,
): Promise<RequestPermissionResponse> {
  if (turn === null) return CANCELLED;
  await keepLargeMedia(toolCall, keepFile);
  const asked = turn.mapper.toolCall({ ...toolCall });
  if (options.length === 0) return CANCELLED;
  const optionId = await planApproval.ask(toolCall.toolCallId, options, async (choices) => {
    const offered = choices.slice(0, MAX_OPTIONS).map(offer);
    const request = { title: "The agent asks for permission.", ...asked, options: offered };
    const answer = await turn.askUser(withdrawn, async (signal) => {
      const shown = request.content && { content: await withReplacedTexts(root, request.content) };
      return answerWithRules({ ...request, ...shown }, isAllowed, turn.output, signal);
    });
    return answer === null ? undefined : choices[selectedIndex(offered, answer)]?.optionId;
  });
  return optionId === undefined ? CANCELLED : { outcome: { outcome: "selected", optionId } };
}

/**
 * Asks the user, unless their permission rules allow the request. The agent gets a single approval for what a rule allows. A rule that it
 * stored itself could not be withdrawn, and would hold for other users or repositories.
 */
async function answerWithRules(
  permission: AgentPermission,
  isAllowed: AgentContext["isAllowed"],
  output: TurnOutput,
  signal: AbortSignal,
): Promise<RequestAnswer> {
  const { content: _, ...request } = permission;
  const ask = () => output.requestPermission(permission, signal);
  const [once] = request.options.filter(({ kind }) => kind === "allow_once");
  const always = request.options.filter(({ kind }) => kind === "allow_always");
  if (isAllowed === undefined || once === undefined || always.length === 0) return ask();
  if (request.input === undefined || jsonBytes(request.input) > RULE_INPUT_BYTES || hasGap(request.input)) return ask();
  // Rules that cannot be read, or whose user may no longer approve, allow nothing.
  const hasRule = (optionId?: string) => isAllowed(request, optionId).catch(() => false);
  const allowed = { dismissed: false, optionId: once.optionId };
  if (await hasRule()) {
    const { toolCallId } = request;
    if (toolCallId !== undefined && !signal.aborted) output.emit({ type: "tool_call_update", toolCallId, allowedByRule: true });
    return allowed;
  }
  const answer = await ask();
  const isAlways = !answer.dismissed && always.some(({ optionId }) => optionId === answer.optionId);
  return isAlways && (await hasRule(answer.optionId)) ? allowed : answer;
}

/**
 * Answers `elicitation/create`. Supports only forms.
 *
 * @param withdrawn aborted when the agent cancels its request
 */
export async function elicit(
  turn: AcpTurn | null,
  request: CreateElicitationRequest,
  withdrawn: AbortSignal,
): Promise<CreateElicitationResponse> {
  if (!("requestedSchema" in request) || !isRecord(request.requestedSchema)) {
    throw RequestError.invalidParams(undefined, "only forms are supported");
  }
  if (turn === null) return { action: "cancel" };
  const fields: Record<string, unknown> = { ...request.requestedSchema };
  if (jsonBytes(fields) > FORM_BYTES)
    throw RequestError.invalidParams(undefined, `the form exceeds the maximum size of ${FORM_BYTES} bytes`);
  const question = withoutMiddle(request.message, QUESTION_LENGTH);
  const answer = await turn.askUser(withdrawn, (signal) => turn.output.ask({ question, fields }, signal));
  if (answer === null) return { action: "cancel" };
  return answer.dismissed ? { action: "decline" } : { action: "accept", content: elicitationContent(answer.answers ?? {}) };
}

/**
 * Converts an option for the user. Replaces an ID that the gateway's protocol does not allow; the option is then found by
 * its index.
 */
function offer({ optionId, name, kind }: PermissionOption, index: number): PermissionOption {
  const fits = optionId !== "" && optionId.length <= OPTION_ID_LENGTH;
  return { optionId: fits ? optionId : `option-${index + 1}`, name: truncate(name, NAME_LENGTH), kind };
}

/** Returns the index of the selected option, or -1. Dismissing the request rejects it once, not always. */
function selectedIndex(offered: readonly PermissionOption[], { dismissed, optionId }: RequestAnswer): number {
  return offered.findIndex((option) => (dismissed ? option.kind === "reject_once" : option.optionId === optionId));
}

/** A number may be a `bigint`, which is written as one. */
type ElicitationValue = string | number | boolean | string[];

/** Returns the answers whose types the protocol supports. */
function elicitationContent(answers: Readonly<Record<string, unknown>>): Record<string, ElicitationValue> {
  return Object.fromEntries(Object.entries(answers).filter((entry): entry is [string, ElicitationValue] => isElicitationValue(entry[1])));
}

function isElicitationValue(value: unknown): value is ElicitationValue {
  if (Array.isArray(value)) return value.every((item) => typeof item === "string");
  return typeof value === "string" || typeof value === "number" || typeof value === "bigint" || typeof value === "boolean";
}
