import { randomUUID } from "node:crypto";
import type { SourceReference } from "../../../../generated/gateway/types.ts";
import { fromMicros, toMicros } from "../../../billing/credits.ts";
import { LaterError } from "../../../core/jobs/job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { Call } from "../../../core/request/call.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { type Peer, Unreachable } from "../../../core/util/gateways.ts";
import { type BackgroundSessions, nullIfDeleted, requireMember } from "../../../sessions/api/background/background-sessions.ts";
import type { AgentTurnResult } from "../../../sessions/api/background/turn-outcome.ts";
import { needsRestart } from "../../../sessions/api/background/turn-outcome.ts";
import type { SessionsService } from "../../../sessions/api/sessions-service.ts";
import type { OwnerCalls, SessionKey } from "../../../sessions/directory/owner-calls.ts";
import type { Subscriber } from "../../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../../sessions/runtime/session-runtime.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { deletedProject } from "../../settings/projects/project-checks.ts";
import { type LocalTurn, type LocalTurnOptions, runLocalTurn } from "./local-turn.ts";

/** Topic of the notification about the credits that a turn has cost so far. */
const SPENT_TOPIC = "turn.spent";

export interface AgentTurnsOptions extends RemoteTurnsOptions {
  readonly sessions: Pick<SessionsService, "createSession" | "defaultAgent">;
  readonly hasProject: (tenantId: string, projectId: string) => Promise<boolean>;
  readonly background: Pick<BackgroundSessions, "summary">;
  readonly owners: Pick<OwnerCalls, "serve" | "reach">;
}

/** A turn that the gateway runs for a member. */
export interface AgentTurn extends LocalTurn {
  /** Session to continue. A new one is created if this is null, or if the session was archived or deleted, or has another visibility. */
  readonly sessionId: string | null;
  /** Settings of a new session. The agent is by default that of the project, or the default one of the gateway. */
  readonly newSession: {
    readonly name: string;
    readonly agentType: string | undefined;
    readonly projectId: string | undefined;
    /** Replaces the repository of the project. */
    readonly source?: SourceReference;
    readonly metadata: Readonly<Record<string, unknown>>;
  };
  /** Returns the statements that store the ID of a new session. They are committed together with it, so that a repeated call can continue it. */
  readonly onCreated: (session: SessionRecord) => Statement[];
}

/** Runs turns for members who are not connected, and waits for their end, on whichever gateway their sessions are. */
export class AgentTurns {
  readonly #options: AgentTurnsOptions;
  readonly #remote: RemoteTurns;

  constructor(options: AgentTurnsOptions) {
    this.#options = options;
    this.#remote = new RemoteTurns(options);
  }

  /**
   * Runs a turn. Resolves when it has ended. A turn that a restart of the gateway has interrupted is repeated, and
   * the cost includes all starts.
   *
   * @throws GatewayError if the turn cannot be started
   * @throws LaterError see `AgentTurn.signal`
   */
  async run(turn: AgentTurn): Promise<AgentTurnResult> {
    turn.signal.throwIfAborted();
    requirePermission(turn.owner, "session:write");
    const known = await this.#known(turn);
    const sessionId = known ?? (await this.#create(turn));
    // A new session has the settings already.
    const terms = turn.terms && { terms: known === null ? { ...turn.terms, settings: {} } : turn.terms };
    let earlierCost = 0;
    const withEarlier = (credits: string) => fromMicros(earlierCost + toMicros(credits));
    const onSpent = turn.onSpent && { onSpent: (credits: string) => turn.onSpent?.(withEarlier(credits)) };
    for (let attempt = 1; ; attempt++) {
      const clientTurnId = attempt === 1 ? turn.clientTurnId : `${turn.clientTurnId}.${attempt}`;
      const result = await this.#runOnce(sessionId, { ...turn, ...terms, ...onSpent, clientTurnId, earlierCost });
      const cost = result.cost === null && earlierCost === 0 ? null : withEarlier(result.cost ?? "0");
      if (!needsRestart(result, attempt)) return { ...result, cost };
      earlierCost = toMicros(cost ?? "0");
    }
  }

  /** Returns the session in which `run` would run a turn, and creates it if necessary. */
  async open(turn: AgentTurn): Promise<string> {
    return (await this.#known(turn)) ?? this.#create(turn);
  }

  #runOnce(sessionId: string, turn: AgentTurn): Promise<AgentTurnResult> {
    return this.#options.owners.reach(
      { tenantId: turn.owner.tenantId, sessionId },
      turn.signal,
      (session, signal) => runLocalTurn(this.#options, session, { ...turn, signal }),
      (owner) => this.#remote.run(owner, sessionId, turn),
    );
  }

  /** Returns the ID of the session to continue; null if there is none, or if it cannot continue. */
  async #known({ sessionId, owner: { tenantId }, isPrivate = false }: AgentTurn): Promise<string | null> {
    if (sessionId === null) return null;
    const summary = await this.#options.background.summary({ tenantId, sessionId }).catch(nullIfDeleted);
    return summary === null || summary.isArchived || (summary.readers != null) !== isPrivate ? null : sessionId;
  }

  async #create({ owner, newSession, terms, onCreated, correlationId, isPrivate }: AgentTurn): Promise<string> {
    const { sessions, hasProject, logger } = this.#options;
    requirePermission(owner, "session:create");
    const { name, projectId, metadata, source } = newSession;
    if (projectId !== undefined && !(await hasProject(owner.tenantId, projectId))) throw deletedProject("automation");
    const agentType = newSession.agentType ?? (await sessions.defaultAgent(owner.tenantId, projectId));
    const message = {
      type: "create_session",
      agentType,
      name,
      metadata: { ...metadata },
      visibility: isPrivate ? "private" : "tenant",
      ...(terms && { settings: terms.settings }),
      ...(source && { source }),
      ...(projectId === undefined ? {} : { projectId }),
    } as const;
    const call = Call.forMember<SessionRuntime, Subscriber>({ membership: owner, session: null, correlationId, logger: () => logger });
    const { session } = await sessions.createSession(message, call, { restrictions: terms?.restrictions ?? null }, onCreated);
    return session.id;
  }
}

interface RemoteTurnsOptions extends LocalTurnOptions, Pick<ModuleContext, "gateways"> {
  readonly owners: Pick<OwnerCalls, "serve">;
}

/** A turn as it is sent to the owner of its session. */
interface TurnRequest extends Omit<LocalTurn, "owner" | "onSpent" | "signal"> {
  readonly userId: string;
  /** Whether to stop the turn instead of letting it run to its end. */
  readonly stops: boolean;
  /** ID under which the credits that the turn has cost so far are published; null if nobody needs them. */
  readonly spentId: string | null;
}

/**
 * Lets the owner of a session run a turn and wait for its end. If the call is lost, the turn continues, and a repeated call waits for it
 * again.
 */
export class RemoteTurns {
  readonly #options: RemoteTurnsOptions;
  readonly #ask: (owner: Peer, request: SessionKey & TurnRequest, signal: AbortSignal) => Promise<AgentTurnResult>;
  readonly #spenders = new Map<string, LocalTurn["onSpent"]>();

  constructor(options: RemoteTurnsOptions) {
    this.#options = options;
    this.#ask = options.owners.serve<TurnRequest, AgentTurnResult>("session.turn", (...call) => this.#serve(...call));
    options.gateways.subscribe<{ spentId: string; credits: string }>(SPENT_TOPIC, ({ spentId, credits }) =>
      this.#spenders.get(spentId)?.(credits),
    );
  }

  /** Like `runLocalTurn`. @throws Unreachable, OwnedElsewhereError */
  async run(peer: Peer, sessionId: string, turn: LocalTurn): Promise<AgentTurnResult> {
    const {
      owner,
      prompt,
      clientTurnId,
      correlationId,
      assignment,
      terms,
      maxCost,
      earlierCost = 0,
      isPrivate = false,
      onSpent,
      signal,
    } = turn;
    const { tenantId, userId } = owner;
    const spentId = onSpent === undefined ? null : randomUUID();
    const request = {
      tenantId,
      sessionId,
      userId,
      prompt,
      clientTurnId,
      correlationId,
      maxCost,
      earlierCost,
      isPrivate,
      spentId,
      ...(assignment && { assignment }),
      ...(terms && { terms }),
    };
    if (spentId !== null) this.#spenders.set(spentId, onSpent);
    try {
      if (!signal.aborted) return await this.#ask(peer, { ...request, stops: false }, signal);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      if (spentId !== null) this.#spenders.delete(spentId);
    }
    if (signal.reason instanceof LaterError) throw signal.reason;
    return this.#ask(peer, { ...request, stops: true }, new AbortController().signal);
  }

  async #serve(session: SessionRuntime, request: SessionKey & TurnRequest, closed: AbortSignal): Promise<AgentTurnResult> {
    const { gateways, members } = this.#options;
    const { stops, spentId } = request;
    const owner = await requireMember(members, request);
    const ending = new AbortController();
    const leave = () => ending.abort(new LaterError(0));
    if (stops) ending.abort();
    else if (closed.aborted) leave();
    else closed.addEventListener("abort", leave, { once: true });
    const onSpent = (credits: string) => void (spentId !== null && gateways.publish(SPENT_TOPIC, { spentId, credits }));
    return runLocalTurn(this.#options, session, { ...request, owner, onSpent, signal: ending.signal }).catch((error: unknown) => {
      throw error instanceof LaterError ? new Unreachable("The caller has left.") : error;
    });
  }
}
