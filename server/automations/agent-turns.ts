import type { ErrorCode } from "../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../agents/catalogue.ts";
import { toScaled } from "../foundation/decimal.ts";
import { LaterError } from "../jobs/job.ts";
import type { Logger } from "../observability/logger.ts";
import { requirePermission } from "../request/authorize.ts";
import { Call } from "../request/call.ts";
import { GatewayError } from "../request/gateway-error.ts";
import type { Member } from "../request/membership.ts";
import type { Broadcaster, Subscriber } from "../sessions/log/broadcaster.ts";
import type { SessionDirectory } from "../sessions/session-directory.ts";
import type { SessionRecord } from "../sessions/session-record.ts";
import type { SessionRuntime } from "../sessions/session-runtime.ts";
import type { SessionsService } from "../sessions/sessions-service.ts";
import type { TurnsService } from "../sessions/turns-service.ts";
import type { Statement } from "../storage/requests.ts";
import type { Storage } from "../storage/storage.ts";
import { type TurnEnd, TurnFollower } from "./turn-follower.ts";

export interface AgentTurnsOptions {
  readonly sessions: Pick<SessionsService, "createSession">;
  readonly turns: Pick<TurnsService, "runTurn">;
  readonly directory: Pick<SessionDirectory, "find">;
  readonly broadcaster: Pick<Broadcaster, "joinLog" | "leaveLog">;
  readonly storage: Pick<Storage, "applyJournal" | "query">;
  readonly catalogue: Pick<AgentCatalogue, "defaultType">;
  /** Returns the agent of a project's new sessions; undefined if it has none. */
  readonly defaultAgent: (tenantId: string, projectId: string) => Promise<string | undefined>;
  readonly log: Logger;
}

/** A turn that the gateway runs for a member. */
export interface AgentTurn {
  /** Member for whom the turn runs, with the permissions that they have now. */
  readonly owner: Member;
  readonly prompt: string;
  /** Identifies the turn within its session. A repeated call with the same ID starts no second turn, but waits for the first one. */
  readonly clientTurnId: string;
  /** Session to continue. A new one is created if this is null, or if the session was archived or deleted. */
  readonly sessionId: string | null;
  /** Settings of a new session. The agent is by default that of the project, or the default one of the gateway. */
  readonly newSession: {
    readonly name: string;
    readonly agentType: string | undefined;
    readonly projectId: string | undefined;
    readonly metadata: Readonly<Record<string, unknown>>;
  };
  /** Returns the statements that store the ID of a new session. They are committed together with it, so that a repeated call can continue it. */
  readonly onCreated: (session: SessionRecord) => Statement[];
  /** Called before the turn begins. */
  readonly onAccepted: (sessionId: string, turnId: string) => Promise<void>;
  /** ID by which the journal and the log identify the cause of the turn. */
  readonly correlationId: string;
  /** Maximum cost in credits; null if there is no limit. */
  readonly maxCost: string | null;
  /** Receives the credits that the turn has cost so far. */
  readonly onSpent?: (credits: string) => void;
  /** Stops the turn. A `LaterError` as the reason interrupts the call instead; the turn is not affected. */
  readonly signal: AbortSignal;
}

/** Outcome of a turn that the gateway has run for a member. */
export interface AgentTurnResult {
  readonly sessionId: string;
  readonly turnId: string;
  readonly outcome: "completed" | "stopped" | "failed";
  /** Everything that the agent wrote, as far as the last event of the turn has it. */
  readonly text: string;
  /** In credits; null if the turn is not charged. */
  readonly cost: string | null;
  /** Null unless the turn has failed. */
  readonly error: { readonly code: ErrorCode; readonly message: string } | null;
}

/** Number of times that a turn is started if the gateway is restarted while it runs. */
const ATTEMPTS = 3;
/** Number of decimal places of credits. */
const PLACES = 6;

/** Runs turns for members who are not connected, and waits for their end. */
export class AgentTurns {
  readonly #options: AgentTurnsOptions;

  constructor(options: AgentTurnsOptions) {
    this.#options = options;
  }

  /**
   * Runs a turn. Resolves when it has ended. A turn that a restart of the gateway has interrupted is repeated.
   *
   * @throws GatewayError if the turn cannot be started
   * @throws LaterError see `AgentTurn.signal`
   */
  async run(turn: AgentTurn): Promise<AgentTurnResult> {
    turn.signal.throwIfAborted();
    requirePermission(turn.owner, "session:write");
    const session = (await this.#known(turn)) ?? (await this.#create(turn));
    for (let attempt = 1; ; attempt++) {
      const clientTurnId = attempt === 1 ? turn.clientTurnId : `${turn.clientTurnId}.${attempt}`;
      const result = await this.#runOnce(session, { ...turn, clientTurnId });
      const isInterrupted = result.error?.code === "GATEWAY_RESTARTED" || result.error?.code === "SHUTTING_DOWN";
      if (!isInterrupted || attempt === ATTEMPTS) return result;
    }
  }

  async #runOnce(session: SessionRuntime, turn: AgentTurn): Promise<AgentTurnResult> {
    const { broadcaster, storage } = this.#options;
    const { signal, maxCost } = turn;
    const sessionId = session.record.id;
    const overspent = new AbortController();
    const limit = maxCost === null ? null : toScaled(maxCost, PLACES);
    let ownTurn = "";
    const onSpent = (turnId: string, credits: string) => {
      if (turnId !== ownTurn) return;
      turn.onSpent?.(credits);
      if (limit !== null && toScaled(credits, PLACES) > limit) overspent.abort();
    };
    const follower = new TurnFollower({ session, broadcaster, storage, onSpent });
    try {
      const { turnId, isRepeated } = await this.#begin(session, turn, (accepted) => {
        ownTurn = accepted;
      });
      const end = await this.#end(session, follower, { turnId, isRepeated }, turn.owner, AbortSignal.any([signal, overspent.signal]));
      if (end === null) throw new GatewayError("SESSION_NOT_FOUND", "The session was deleted.", { sessionId });
      const result = { sessionId, turnId, ...resultOf(end) };
      if (!overspent.signal.aborted || result.outcome === "completed") return result;
      const message = `The agent was stopped because it exceeded the limit of ${maxCost} credits.`;
      return { ...result, outcome: "failed", error: { code: "BUDGET_EXCEEDED", message } };
    } finally {
      follower.close();
    }
  }

  /** Returns the session to continue; null if there is none, or if it was archived or deleted. */
  async #known({ sessionId, owner }: AgentTurn): Promise<SessionRuntime | null> {
    if (sessionId === null) return null;
    try {
      const session = await this.#options.directory.find(owner.tenantId, sessionId);
      return session.record.archived ? null : session;
    } catch (error) {
      if (error instanceof GatewayError && error.code === "SESSION_NOT_FOUND") return null;
      throw error;
    }
  }

  async #create({ owner, newSession, onCreated, correlationId }: AgentTurn): Promise<SessionRuntime> {
    const { sessions, directory, catalogue, defaultAgent } = this.#options;
    requirePermission(owner, "session:create");
    const { name, projectId, metadata } = newSession;
    const ofProject = async () => (projectId === undefined ? undefined : defaultAgent(owner.tenantId, projectId));
    const agentType = newSession.agentType ?? (await ofProject()) ?? catalogue.defaultType();
    const message = {
      type: "create_session",
      agentType,
      name,
      metadata: { ...metadata },
      ...(projectId === undefined ? {} : { projectId }),
    } as const;
    const { session } = await sessions.createSession(message, this.#call(owner, null, correlationId), undefined, onCreated);
    return directory.find(owner.tenantId, session.id);
  }

  /** @param onTurn called with the ID of the turn before it begins */
  async #begin(session: SessionRuntime, turn: AgentTurn, onTurn: (turnId: string) => void) {
    const { owner, prompt, clientTurnId, correlationId, onAccepted } = turn;
    const sessionId = session.record.id;
    const call = this.#call(owner, session, correlationId);
    const message = { type: "run_turn", sessionId, text: prompt, clientTurnId, whenBusy: "queue" } as const;
    const { turnId, duplicate = false } = await this.#options.turns.runTurn(message, call);
    onTurn(turnId);
    try {
      await onAccepted(sessionId, turnId);
    } finally {
      // The turn begins.
      call.replied();
    }
    return { turnId, isRepeated: duplicate };
  }

  /** Waits for the end of a turn, and stops it when the signal is aborted. */
  async #end(
    session: SessionRuntime,
    follower: TurnFollower,
    { turnId, isRepeated }: { turnId: string; isRepeated: boolean },
    { userId }: Member,
    signal: AbortSignal,
  ): Promise<TurnEnd | null> {
    try {
      return await follower.end(turnId, isRepeated, signal);
    } catch (error) {
      if (!signal.aborted || signal.reason instanceof LaterError) throw error;
    }
    await stopTurn(session, turnId, userId);
    return follower.end(turnId, false, new AbortController().signal);
  }

  #call(membership: Member, session: SessionRuntime | null, correlationId: string): Call<SessionRuntime, Subscriber> {
    const { log } = this.#options;
    return Call.forMember<SessionRuntime, Subscriber>({
      membership,
      session,
      correlationId,
      log: () => log,
    });
  }
}

/** Stops a turn, or withdraws it if it is queued. Does nothing if it has ended or is being stopped. */
export async function stopTurn(session: SessionRuntime, turnId: string, userId: string): Promise<void> {
  if (session.queue.positionOf(turnId) > 0) await session.queue.withdraw(turnId, userId);
  else if (session.state.active?.turn.turnId === turnId && session.state.active.phase !== "stopping") await session.stop(userId);
}

function resultOf(end: TurnEnd): Omit<AgentTurnResult, "sessionId" | "turnId"> {
  const cost = end.usage?.credits ?? null;
  if (end.type === "turn_complete") return { outcome: "completed", text: end.finalText, cost, error: null };
  if (end.type === "turn_stopped") return { outcome: "stopped", text: end.partialText, cost, error: null };
  return { outcome: "failed", text: "", cost, error: { code: end.code, message: end.message } };
}
