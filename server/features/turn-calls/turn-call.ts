import type { ErrorCode, TurnResult } from "../../../generated/gateway/types.ts";
import { startTimeout } from "../../../packages/async/timeout.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type MemberCallParts, memberCall } from "../../sessions/api/background/member-call.ts";
import { answerRequests } from "../../sessions/api/background/request-policy.ts";
import { findTurn, type SupervisorParts, TurnSupervisor } from "../../sessions/api/background/turn-supervisor.ts";
import type { OwnerCalls } from "../../sessions/directory/owner-calls.ts";
import { unlessDeleted } from "../../sessions/errors.ts";
import { isRewound, upToDateQuery } from "../../sessions/history/history.ts";
import { readTurnReport, type TurnReport } from "../../sessions/history/turn-report.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { isOpenTurn } from "../../sessions/runtime/stop-turns.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { errorMessage, type OutputChecker } from "../../sessions/structured-output/output-checker.ts";
import { correctionPrompt } from "../../sessions/structured-output/prompts.ts";
import { addCallJob, type StoredCall } from "./stored-call.ts";
import { turnResult } from "./turn-result.ts";

export interface TurnCallOptions extends SupervisorParts, MemberCallParts, Pick<ModuleContext, "now"> {
  readonly owners: Pick<OwnerCalls, "whileOwned">;
  readonly checker: Pick<OutputChecker, "check" | "checkSchema">;
}

/**
 * Takes an accepted turn to its result: answers the agent's requests, enforces the time limit, and asks for corrections. All its state
 * follows from the log, and each of its steps takes effect once. So the job and each waiting request run their own instance, also at the
 * same time, and find the same result.
 */
export class TurnCall {
  readonly #options: TurnCallOptions;
  readonly #session: SessionRuntime;
  readonly #call: StoredCall;
  /** Unix milliseconds. */
  readonly #deadline: number;
  readonly #late = new AbortController();
  /** Aborted with an error that occurs while the call waits for the end of its turn. */
  readonly #failed = new AbortController();
  readonly #reports: TurnReport[] = [];
  /** The turn, or its latest correction. */
  #turnId: string;

  constructor(options: TurnCallOptions, session: SessionRuntime, call: StoredCall) {
    this.#options = options;
    this.#session = session;
    this.#call = call;
    this.#deadline = Date.parse(call.acceptedAt) + call.timeLimitMs;
    this.#turnId = call.turnId;
  }

  /**
   * @param interrupted ends this instance with its reason, and leaves the turn as it is
   * @throws an error for which `isOutcome` holds if the call has failed; after any other one, a new instance continues
   */
  async run(interrupted: AbortSignal): Promise<TurnResult> {
    interrupted.throwIfAborted();
    const { owners, now } = this.#options;
    const supervisor = new TurnSupervisor(this.#options, this.#session);
    const cancel = startTimeout(this.#deadline - now() + 1, () => this.#late.abort());
    try {
      const over = AbortSignal.any([interrupted, this.#failed.signal]);
      return await owners.whileOwned(this.#call.sessionId, over, (signal) => this.#runTurns(supervisor, signal));
    } catch (thrown) {
      interrupted.throwIfAborted();
      const error = await unlessDeleted(thrown, this.#session);
      const isRunning = this.#session.deletion === null && isOpenTurn(this.#session, this.#turnId);
      if (!(error instanceof GatewayError) || error.code === "SHUTTING_DOWN" || isRunning) throw error;
      throw new GatewayError(error.code, error.message, { ...error.data, turn: turnResult(this.#call, "failed", this.#reports) });
    } finally {
      cancel();
      supervisor.close();
    }
  }

  async #runTurns(supervisor: TurnSupervisor, interrupted: AbortSignal): Promise<TurnResult> {
    const { storage, checker } = this.#options;
    const { sessionId, turnId, userId, schema, maxCorrections } = this.#call;
    const onChange = () => void this.#react(supervisor.turnId ?? this.#turnId).catch((error: unknown) => this.#failed.abort(error));
    for (let corrections = 0; ; corrections++) {
      const end = await supervisor.end({ turnId: this.#turnId, userId, stop: this.#late.signal, interrupted, onChange });
      const report = await readTurnReport(await upToDateQuery(storage, sessionId), end);
      this.#reports.push(report);
      if (end.type === "turn_error") throw new GatewayError(finalCode(end.code), end.message);
      if (end.type === "turn_stopped") throw this.#stoppedAt(end.ts);
      if (end.emptyReason !== undefined) throw new GatewayError("OUTPUT_INVALID", end.emptyReason);
      const result = turnResult(this.#call, "completed", this.#reports);
      if (schema === null) return result;
      const checked = await checker.check(this.#session.log.tenantId, schema, report.lastMessage);
      if ("output" in checked) return { ...result, output: checked.output };
      if (end.stopReason === "refusal") throw new GatewayError("OUTPUT_INVALID", "The agent declined to answer.");
      if (corrections === maxCorrections) throw invalidOutput(corrections, checked.problems);
      const correction = { clientTurnId: `${turnId}.${corrections + 1}`, text: correctionPrompt(checked.problems, schema) };
      const earlier = await findTurn(storage, this.#session, correction.clientTurnId);
      const terms = { writtenBy: "gateway", whenLimited: "fail" } as const;
      this.#turnId = earlier ?? (await supervisor.begin(await this.#prepareCorrection(interrupted), { ...correction, ...terms }));
    }
  }

  /** Returns the call by which a correction starts. @throws GatewayError if there must be none */
  async #prepareCorrection(interrupted: AbortSignal): Promise<SessionCall> {
    const { storage, now } = this.#options;
    if (await isRewound(await upToDateQuery(storage, this.#call.sessionId), this.#turnId)) {
      throw new GatewayError("TURN_STOPPED", "The turn was rewound before it had a result.");
    }
    if (now() >= this.#deadline) throw this.#timedOut();
    const call = await this.#asCaller();
    // The job has ended if this correction was rejected before, for example by a budget.
    await storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, addCallJob(this.#call));
    interrupted.throwIfAborted();
    return call;
  }

  /** Answers the open requests of the current turn, as far as the policy does. @throws GatewayError if the turn was withdrawn */
  async #react(currentTurnId: string): Promise<void> {
    const { withdrawn } = this.#session.state;
    const now = this.#options.now();
    // The log gets the end of a withdrawn turn only after the running turn.
    if (withdrawn.some(({ turnId }) => turnId === this.#turnId)) throw this.#stoppedAt(now);
    if (now < this.#deadline) await answerRequests(this.#session, currentTurnId, this.#call, () => this.#asCaller());
  }

  /** Returns a call in the name of the caller. @throws GatewayError if the member or their API key has lost access */
  #asCaller(): Promise<SessionCall> {
    const { userId, keyId, turnId } = this.#call;
    return memberCall(this.#options, this.#session, { userId, isAutomatic: keyId !== null, keyId: keyId ?? undefined }, turnId);
  }

  /** @param time Unix milliseconds */
  #stoppedAt(time: number): GatewayError {
    return time >= this.#deadline ? this.#timedOut() : new GatewayError("TURN_STOPPED", "The turn was stopped before it had a result.");
  }

  #timedOut(): GatewayError {
    return new GatewayError("TURN_TIMED_OUT", `The turn exceeded its time limit of ${this.#call.timeLimitMs} ms. Raise timeLimitMs.`);
  }
}

/** Whether an error is the end of a call. It then has the result so far. */
export function isOutcome(error: unknown): boolean {
  return error instanceof GatewayError && error.data.turn !== undefined;
}

/** Clients take `SHUTTING_DOWN` to mean that nothing has run, and would repeat the request. */
function finalCode(code: ErrorCode): ErrorCode {
  return code === "SHUTTING_DOWN" ? "GATEWAY_RESTARTED" : code;
}

function invalidOutput(corrections: number, problems: readonly string[]): GatewayError {
  const after = `${corrections} ${corrections === 1 ? "correction" : "corrections"}`;
  return new GatewayError("OUTPUT_INVALID", errorMessage(`The answer does not match outputSchema after ${after}: ${problems.join("; ")}`));
}
