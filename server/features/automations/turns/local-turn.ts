import type { SessionRestrictions, SettingValues } from "../../../../generated/gateway/types.ts";
import { toMicros } from "../../../billing/credits.ts";
import { LaterError } from "../../../core/jobs/job.ts";
import { Call } from "../../../core/request/call.ts";
import type { Member } from "../../../core/request/membership.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { readFailedPush } from "../../../repositories/remotes/session-pushes.ts";
import { currentSettings } from "../../../sessions/agent/settings/chosen-settings.ts";
import { type MemberCallParts, requireWriter } from "../../../sessions/api/background/member-call.ts";
import type { RequestPolicy } from "../../../sessions/api/background/request-policy.ts";
import { type AgentTurnResult, turnOutcome } from "../../../sessions/api/background/turn-outcome.ts";
import { runSupervised, type SupervisorParts } from "../../../sessions/api/background/turn-supervisor.ts";
import { sessionMadePrivate } from "../../../sessions/errors.ts";
import { upToDateQuery } from "../../../sessions/history/history.ts";
import { readLastMessage } from "../../../sessions/history/turn-report.ts";
import type { Subscriber } from "../../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";

export type LocalTurnOptions = SupervisorParts & Pick<MemberCallParts, "members" | "logger">;

/** Permissions and settings of the agent for a turn. */
export interface AgentTerms {
  /** Mode and options with which the turn begins. */
  readonly settings: SettingValues;
  readonly requests: RequestPolicy;
  /** Limits of a new session; null for none. One that continues keeps its own. */
  readonly restrictions: SessionRestrictions | null;
  /** Whether the turn fails if a push of its agent has failed. */
  readonly failsWithPush: boolean;
}

/** A turn in a session that exists. */
export interface LocalTurn {
  /** Member for whom the turn runs, with the permissions that they have now. */
  readonly owner: Member;
  readonly prompt: string;
  /** Identifies the turn within its session. A repeated call with the same ID starts no second turn, but waits for the first one. */
  readonly clientTurnId: string;
  /** Absent for the terms of any other turn. */
  readonly terms?: AgentTerms;
  /** Stores the IDs of session and turn before the turn begins. They are put in front of the parameters. */
  readonly assignment?: Statement;
  /** ID by which the journal and the log identify the cause of the turn. */
  readonly correlationId: string;
  /** Maximum cost in credits; null if there is no limit. */
  readonly maxCost: string | null;
  /** Part of `maxCost` that starts before a restart have used, in millionths of a credit. */
  readonly earlierCost?: number;
  /** Whether the session is meant to be private. Otherwise the tenant reads the answer, so a private session gives none. */
  readonly isPrivate?: boolean;
  /** Receives the credits that the turn has cost so far. */
  readonly onSpent?: (credits: string) => void;
  /** Stops the turn. A `LaterError` as the reason interrupts the call instead; the turn is not affected. */
  readonly signal: AbortSignal;
}

/** Runs a turn in a session that this gateway owns, and waits for its end. Throws like `AgentTurns.run`. */
export async function runLocalTurn(options: LocalTurnOptions, session: SessionRuntime, turn: LocalTurn): Promise<AgentTurnResult> {
  const { storage } = options;
  const { owner: membership, correlationId, clientTurnId, terms, assignment, signal, maxCost, earlierCost = 0, onSpent } = turn;
  const sessionId = session.record.id;
  const call = Call.forMember<SessionRuntime, Subscriber>({ membership, session, correlationId, logger: () => options.logger });
  const later = new AbortController();
  const onAbort = () => signal.reason instanceof LaterError && later.abort(signal.reason);
  signal.addEventListener("abort", onAbort);
  onAbort();
  const { end, isOverspent } = await runSupervised(options, call, {
    clientTurnId,
    async prompt() {
      await restoreSettings(call, terms?.settings ?? {});
      return { text: turn.prompt, writtenBy: "gateway" };
    },
    async onAccepted(turnId) {
      if (assignment === undefined) return;
      const statement = { sql: assignment.sql, params: [sessionId, turnId, ...assignment.params] };
      await storage.transact({ kind: "registry", tenantId: membership.tenantId }, [statement]);
    },
    policy: terms?.requests,
    currentCall: () => requireWriter(options.members, session, membership.userId).then(() => call),
    maxCost: maxCost === null ? Number.POSITIVE_INFINITY : toMicros(maxCost) - earlierCost,
    stop: signal,
    interrupted: later.signal,
    onSpent,
  }).finally(() => signal.removeEventListener("abort", onAbort));
  const turnIds = [...(end.earlier ?? []), end].map(({ turnId }) => turnId);
  const [turnId = end.turnId] = turnIds;
  const ended = turnOutcome(end);
  if (ended.outcome !== "stopped" && session.record.visibility === "private" && !turn.isPrivate) {
    const { code, message } = sessionMadePrivate();
    return { sessionId, turnId, ...ended, outcome: "failed", text: "", error: { code, message } };
  }
  const text = ended.outcome === "completed" ? await readLastMessage(await upToDateQuery(storage, sessionId), end) : "";
  const result = { sessionId, turnId, ...ended, text };
  if (result.outcome === "completed") return terms?.failsWithPush ? await withPushOutcome(options, result, turnIds) : result;
  if (!isOverspent) return result;
  const message = `The agent was stopped because it exceeded the limit of ${maxCost} credits.`;
  return { ...result, outcome: "failed", error: { code: "BUDGET_EXCEEDED", message } };
}

/** Returns a complete turn as failed if a push of its agent has failed, whatever the agent has answered. */
async function withPushOutcome(
  { storage }: LocalTurnOptions,
  result: AgentTurnResult,
  turnIds: readonly string[],
): Promise<AgentTurnResult> {
  const failures = await Promise.all(turnIds.map((turnId) => readFailedPush(storage.layout, result.sessionId, turnId)));
  const failure = failures.findLast((found) => found !== null);
  if (!failure) return result;
  const message = safeMessage(`A push of the agent has failed. ${failure.reason}`);
  return { ...result, outcome: "failed", error: { code: "OUTPUT_INVALID", message } };
}

/**
 * Gives a session that continues the settings of its next turn. An earlier step, a person or the agent may have chosen others.
 *
 * @throws GatewayError as `AgentControl.changeSettings`
 */
async function restoreSettings(call: SessionCall, { modeId, options = {} }: SettingValues): Promise<void> {
  if (modeId === undefined && Object.keys(options).length === 0) return;
  const { session } = call;
  const { userId } = call.membership;
  await session.scope.admit(call);
  await session.lastSettings.load();
  const differs = (optionId: string | null, value: unknown) => currentSettings(session.lastSettings.current).get(optionId)?.value !== value;
  // The model is the first, because it determines which other options exist.
  for (const [optionId, value] of Object.entries(options).sort(([a], [b]) => Number(b === "model") - Number(a === "model"))) {
    if (differs(optionId, value)) await session.agent.setOption(optionId, value, userId);
  }
  if (modeId !== undefined && differs(null, modeId)) await session.agent.setMode(modeId, userId);
}
