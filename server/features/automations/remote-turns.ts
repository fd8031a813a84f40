import { randomUUID } from "node:crypto";
import { LaterError } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { requireMember } from "../../sessions/owners/background-sessions.ts";
import type { OwnerCalls, SessionKey } from "../../sessions/owners/owner-calls.ts";
import type { SessionRuntime } from "../../sessions/session-runtime.ts";
import { type LocalTurn, type LocalTurnOptions, runLocalTurn } from "./local-turn.ts";
import type { AgentTurnResult } from "./turn-outcome.ts";

export interface RemoteTurnsOptions extends LocalTurnOptions, Pick<ModuleContext, "gateways"> {
  readonly owners: Pick<OwnerCalls, "serve">;
  readonly members: Pick<MemberDirectory, "current">;
}

/** A turn as it is sent to the owner of its session. */
interface TurnRequest extends Omit<LocalTurn, "owner" | "onSpent" | "signal"> {
  readonly userId: string;
  /** Whether to stop the turn instead of letting it run to its end. */
  readonly stops: boolean;
  /** ID under which the credits that the turn has cost so far are published; null if nobody needs them. */
  readonly spentId: string | null;
}

/** Topic of the news about those credits. */
const SPENT_TOPIC = "turn.spent";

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
    const { owner, prompt, clientTurnId, correlationId, assignment, terms, maxCost, onSpent, signal } = turn;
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
