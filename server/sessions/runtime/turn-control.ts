import type { AgentPermission } from "../../agents/runtime/agent-runtime.ts";
import type { TurnHost } from "../../agents/runtime/turn-host.ts";
import type { RequestAnswer } from "../../agents/runtime/turn-outcome.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { noResponse, type ResponseFor } from "../../core/storage/stored-response.ts";
import type { TurnHosts } from "../agent/turn-hosts.ts";
import type { Approval, Approvers, StandingApprovals } from "../approvers.ts";
import { sessionInTerminal } from "../errors.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionRecord } from "../session-record.ts";
import { SYSTEM_USER, userOfTurn } from "../state/session-state.ts";
import { checkAnswer, controllableTurn, isApproval } from "../state/turn-checks.ts";
import type { SessionLoop } from "./session-loop.ts";

/** The `SessionHooks` that approvals need. */
export interface ApprovalHooks {
  readonly standingApprovals: () => StandingApprovals;
}

export interface TurnControlOptions {
  readonly record: SessionRecord;
  readonly loop: SessionLoop;
  readonly log: SessionLog;
  readonly hosts: TurnHosts;
  readonly approvers: Approvers;
  readonly hooks: ApprovalHooks;
}

/** The commands of users to the turns of a session, and the clients that serve their files and terminals. */
export class TurnControl {
  readonly #options: TurnControlOptions;

  constructor(options: TurnControlOptions) {
    this.#options = options;
  }

  /**
   * Stops the running turn.
   *
   * @param only the turn that the user means; by default any
   * @throws GatewayError NO_ACTIVE_TURN
   */
  async stop(userId: string, responseFor: ResponseFor<string> = noResponse, only?: string): Promise<string> {
    const { loop, log } = this.#options;
    const turnId = loop.state.awaited ?? this.#controllableTurn() ?? (await this.#rejectControl());
    if (only !== undefined && only !== turnId) await log.reject(new GatewayError("NO_ACTIVE_TURN", "That turn is not running."));
    loop.dispatch({ kind: "stop", userId });
    log.storeResponse(responseFor(turnId));
    await log.whenPersisted();
    return turnId;
  }

  /**
   * Sends additional instructions to the agent during the running turn.
   *
   * @throws GatewayError NO_ACTIVE_TURN
   */
  async steer(content: string, userId: string, responseFor: ResponseFor<string> = noResponse): Promise<string> {
    const { loop, log } = this.#options;
    const turnId = this.#controllableTurn() ?? (await this.#rejectControl());
    log.assertNotStalled();
    this.releaseForeignHost(turnId, userId);
    loop.dispatch({ kind: "steer", content, userId });
    log.storeResponse(responseFor(turnId));
    await log.whenPersisted();
    return turnId;
  }

  /**
   * Answers a question or permission request of the agent.
   *
   * @throws GatewayError QUESTION_NOT_FOUND, INVALID_MESSAGE; otherwise as `admitAnswer`
   */
  async answer(requestId: string, answer: RequestAnswer, userId: string, responseFor: ResponseFor<string> = noResponse): Promise<void> {
    const { record, loop, log, hooks } = this.#options;
    const asked = loop.state.requests.get(requestId);
    if (asked !== undefined && isApproval(asked, answer)) {
      await this.admitAnswer(requestId, answer, userId);
      const approved = loop.state.requests.get(requestId);
      if (approved?.type === "permission_requested" && answer.optionId !== undefined) {
        log.assertNotStalled();
        await hooks.standingApprovals().keep({ tenantId: log.tenantId, userId }, record, approved, answer.optionId);
      }
    }
    // Somebody else may have answered meanwhile.
    const request = loop.state.requests.get(requestId) ?? (await log.reject(questionNotFound()));
    checkAnswer(request, answer);
    log.assertNotStalled();
    if (!answer.dismissed) this.releaseForeignHost(request.turnId, userId);
    loop.dispatch({ kind: "answer", requestId, answer, userId });
    log.storeResponse(responseFor(requestId));
    await log.whenPersisted();
  }

  /**
   * See `AgentContext.isAllowed`. Applies the rules of the user of the running turn, as long as they may approve.
   *
   * @throws as `admitAnswer`
   */
  async isAllowed(request: AgentPermission, optionId?: string): Promise<boolean> {
    const { record, loop, log, hooks } = this.#options;
    const { active } = loop.state;
    if (active === null || active.phase === "stopping") return false;
    const person = { tenantId: log.tenantId, userId: userOfTurn(active.turn) };
    if (!(await hooks.standingApprovals().allows(person, record, request, optionId))) return false;
    await this.admitApprover(person.userId);
    // The answer of a person has its own entry.
    if (optionId === undefined) await hooks.standingApprovals().audit(person, record, request, active.turn.turnId);
    return true;
  }

  /** Checks that a user may give an answer. Everybody may reject a request. @throws GatewayError FORBIDDEN, CONFIG_UNAVAILABLE */
  async admitAnswer(requestId: string, answer: RequestAnswer, userId: string): Promise<void> {
    const request = this.#options.loop.state.requests.get(requestId);
    if (request === undefined || !isApproval(request, answer)) return;
    const starter = this.ownerOf(request.turnId) ?? SYSTEM_USER;
    await this.#admit({ userId, ...(starter === SYSTEM_USER ? {} : { starter }) });
  }

  /** Checks that a user may approve the requests of a turn that they start. @throws as `admitAnswer` */
  admitApprover(userId: string): Promise<void> {
    return this.#admit({ userId, starter: userId });
  }

  /** The user who started a running or queued turn; null if there is no such turn. */
  ownerOf(turnId: string): string | null {
    const { active, queue } = this.#options.loop.state;
    const turn = active?.turn.turnId === turnId ? active.turn : queue.find((waiting) => waiting.turnId === turnId);
    return turn?.userId ?? null;
  }

  /**
   * Sets the tool client that serves file and terminal requests for a turn. No-op if the turn has ended.
   *
   * The caller must ensure that the tool client belongs to the user who started the turn. If another user steers the turn or answers one of
   * its requests, the gateway serves files and terminals for the rest of the turn, so that no user can run commands on another user's
   * machine.
   */
  setHost(turnId: string, host: TurnHost): void {
    this.#options.hosts.set(turnId, host);
  }

  /** Removes a tool client from a turn. No-op if the turn has a different tool client. */
  releaseHost(turnId: string, host: TurnHost): void {
    this.#options.hosts.release(turnId, host);
  }

  /** Moves file and terminal access to the gateway if a user other than the owner of the turn controls it; see `setHost`. */
  releaseForeignHost(turnId: string, userId: string): void {
    if (this.ownerOf(turnId) !== userId) this.#options.hosts.release(turnId);
  }

  #admit(users: Pick<Approval, "userId" | "starter">): Promise<void> {
    const { record, log, approvers } = this.#options;
    return approvers.admit({ ...users, tenantId: log.tenantId, creator: record.createdBy, action: "approve requests" });
  }

  #controllableTurn(): string | null {
    const { loop, record } = this.#options;
    return record.isInTerminal ? null : controllableTurn(loop.state);
  }

  #rejectControl(): Promise<never> {
    const { log, record } = this.#options;
    if (record.isInTerminal) return log.reject(sessionInTerminal("NO_ACTIVE_TURN"));
    return log.reject(new GatewayError("NO_ACTIVE_TURN", "No turn is running in this session."));
  }
}

function questionNotFound(): GatewayError {
  return new GatewayError("QUESTION_NOT_FOUND", "No open question or permission request has this ID. It may have been answered already.");
}
