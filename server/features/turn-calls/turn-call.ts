import type { ErrorCode, TurnRequest, TurnResult } from "../../../generated/gateway/types.ts";
import { startTimeout } from "../../../packages/async/timeout.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { TurnFollower } from "../../sessions/api/background/turn-follower.ts";
import type { TurnsService } from "../../sessions/api/turns-service.ts";
import { sessionNotFound, unlessDeleted } from "../../sessions/errors.ts";
import { readTurnId, type TurnEnd, upToDateQuery } from "../../sessions/history/history.ts";
import { readTurnReport, type TurnReport } from "../../sessions/history/turn-report.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import { stopTurn } from "../../sessions/runtime/stop-turns.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { errorMessage, type OutputChecker } from "./output/output-checker.ts";
import { correctionPrompt } from "./output/prompts.ts";
import { answerRequests, type RequestPolicy } from "./request-policy.ts";
import { type CallStart, turnResult } from "./turn-result.ts";

export interface TurnCallOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly turns: Pick<TurnsService, "acceptTurn">;
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog">;
  readonly checker: Pick<OutputChecker, "check" | "checkSchema">;
}

/** The fields of a request that matter once its turn is accepted. */
export interface CallTerms extends RequestPolicy, Required<Pick<TurnRequest, "maxCorrections" | "timeLimitMs">> {
  /** The output schema as JSON; null if there is none. */
  readonly schema: string | null;
}

/**
 * Takes an accepted turn to its result: answers the agent's requests, enforces the time limit, and asks for corrections. All its state
 * follows from the log, so a new instance continues where another one was interrupted, or finds the same result again.
 */
export class TurnCall {
  readonly #options: TurnCallOptions;
  readonly #call: SessionCall;
  readonly #start: CallStart;
  readonly #terms: CallTerms;
  /** Unix milliseconds. */
  readonly #deadline: number;
  readonly #late = new AbortController();
  /** Aborted with the error of the call if its turn is withdrawn, whose end the log gets only after the running turn. */
  readonly #withdrawn = new AbortController();
  readonly #reports: TurnReport[] = [];
  /** The turn or correction that has not ended. */
  #turnId: string;

  /** @param call refers to the session of the turn */
  constructor(options: TurnCallOptions, call: SessionCall, start: CallStart, terms: CallTerms) {
    this.#options = options;
    this.#call = call;
    this.#start = start;
    this.#terms = terms;
    this.#deadline = Date.parse(start.acceptedAt) + terms.timeLimitMs;
    this.#turnId = start.turnId;
  }

  /**
   * @param interrupted ends the call with its reason, and leaves the turn as it is
   * @throws GatewayError with the result so far, unless the request can be repeated on another gateway
   */
  async run(interrupted: AbortSignal): Promise<TurnResult> {
    interrupted.throwIfAborted();
    const { broadcaster, storage, now } = this.#options;
    const follower = new TurnFollower({ session: this.#call.session, broadcaster, storage, onChange: () => this.#react() });
    const cancel = startTimeout(this.#deadline - now() + 1, () => this.#late.abort());
    try {
      return await this.#runTurns(follower, interrupted);
    } catch (thrown) {
      interrupted.throwIfAborted();
      const error = await unlessDeleted(thrown, this.#call.session);
      if (!(error instanceof GatewayError) || error.code === "SHUTTING_DOWN") throw error;
      throw new GatewayError(error.code, error.message, { ...error.data, turn: turnResult(this.#start, "failed", this.#reports) });
    } finally {
      cancel();
      follower.close();
    }
  }

  async #runTurns(follower: TurnFollower, interrupted: AbortSignal): Promise<TurnResult> {
    const { storage, checker } = this.#options;
    const { schema, maxCorrections } = this.#terms;
    for (let corrections = 0; ; corrections++) {
      this.#react();
      const end = await this.#end(follower, interrupted);
      const report = await readTurnReport(await upToDateQuery(storage, this.#start.sessionId), end);
      this.#reports.push(report);
      if (end.type === "turn_error") throw new GatewayError(finalCode(end.code), end.message);
      if (end.type === "turn_stopped") throw this.#stoppedAt(end.ts);
      const result = turnResult(this.#start, "completed", this.#reports);
      if (schema === null) return result;
      const checked = await checker.check(this.#call.membership.tenantId, schema, report.lastMessage);
      if ("output" in checked) return { ...result, output: checked.output };
      if (end.stopReason === "refusal") throw new GatewayError("OUTPUT_INVALID", "The agent declined to answer.");
      if (corrections === maxCorrections) throw invalidOutput(corrections, checked.problems);
      interrupted.throwIfAborted();
      await this.#correct(`${this.#start.turnId}.${corrections + 1}`, correctionPrompt(checked.problems, schema));
    }
  }

  /** Waits for the end of the current turn, and stops it at the deadline. */
  async #end(follower: TurnFollower, interrupted: AbortSignal): Promise<TurnEnd> {
    const over = AbortSignal.any([interrupted, this.#withdrawn.signal]);
    const end = await follower.end(this.#turnId, true, AbortSignal.any([over, this.#late.signal])).catch(async (error: unknown) => {
      if (over.aborted || !this.#late.signal.aborted) throw error;
      await stopTurn(this.#call.session, this.#turnId, this.#call.membership.userId);
      return follower.end(this.#turnId, false, over);
    });
    if (end === null) throw sessionNotFound(this.#start.sessionId);
    return end;
  }

  /** Starts a correction, unless an earlier instance has. */
  async #correct(clientTurnId: string, text: string): Promise<void> {
    const { storage, turns, now } = this.#options;
    const { sessionId } = this.#start;
    let turnId = await readTurnId(await upToDateQuery(storage, sessionId), clientTurnId);
    if (turnId === undefined) {
      if (now() >= this.#deadline) throw this.#timedOut();
      ({ turnId } = await turns.acceptTurn({ type: "run_turn", sessionId, text, clientTurnId, whenBusy: "queue" }, this.#call));
    }
    this.#turnId = turnId;
    this.#call.replied();
  }

  /** Answers the open requests of the current turn, as far as the policy does, and notices if the turn was withdrawn. */
  #react(): void {
    const { session } = this.#call;
    if (session.state.withdrawn.some(({ turnId }) => turnId === this.#turnId)) this.#withdrawn.abort(this.#stoppedAt(this.#options.now()));
    answerRequests(this.#call, this.#turnId, this.#terms);
  }

  /** @param time Unix milliseconds */
  #stoppedAt(time: number): GatewayError {
    return time >= this.#deadline ? this.#timedOut() : new GatewayError("TURN_STOPPED", "The turn was stopped before it had a result.");
  }

  #timedOut(): GatewayError {
    return new GatewayError("TURN_TIMED_OUT", `The turn exceeded its time limit of ${this.#terms.timeLimitMs} ms. Raise timeLimitMs.`);
  }
}

/** Clients take `SHUTTING_DOWN` to mean that nothing has run, and would repeat the request. */
function finalCode(code: ErrorCode): ErrorCode {
  return code === "SHUTTING_DOWN" ? "GATEWAY_RESTARTED" : code;
}

function invalidOutput(corrections: number, problems: readonly string[]): GatewayError {
  const after = `${corrections} ${corrections === 1 ? "correction" : "corrections"}`;
  return new GatewayError("OUTPUT_INVALID", errorMessage(`The answer does not match outputSchema after ${after}: ${problems.join("; ")}`));
}
