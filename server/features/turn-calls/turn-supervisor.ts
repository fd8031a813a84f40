import type { NewTurn } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { TurnFollower, type TurnFollowerOptions } from "../../sessions/api/background/turn-follower.ts";
import type { TurnsService } from "../../sessions/api/turns-service.ts";
import { readTurnId, type TurnEnd, upToDateQuery } from "../../sessions/history/history.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { isOpenTurn, stopTurn } from "../../sessions/runtime/stop-turns.ts";
import type { SessionCall } from "../../sessions/session-call.ts";

export interface SupervisorParts extends Pick<ModuleContext, "storage">, Pick<TurnFollowerOptions, "broadcaster"> {
  readonly turns: Pick<TurnsService, "acceptTurn">;
}

/** The reactions to a turn until it ends. */
export interface Supervision {
  readonly turnId: string;
  /** User in whose name the turn is stopped. */
  readonly userId: string;
  /** Stops the turn. */
  readonly stop: AbortSignal;
  /** Ends the waiting with its reason, and leaves the turn as it is. */
  readonly interrupted: AbortSignal;
  /** Called at first, because the agent may have asked while nobody followed it, and then as that of `TurnFollower`. */
  readonly onChange: () => void;
  /** Receives the credits that the turn has cost so far. */
  readonly onSpent?: (credits: string) => void;
}

/**
 * Runs turns without a client, one at a time, on the owner of their session: those of calls, automations, comparisons and reviews. Each
 * step can be repeated after a restart. It keeps the session in memory until `close`.
 */
export class TurnSupervisor {
  readonly #parts: SupervisorParts;
  readonly #session: SessionRuntime;
  readonly #follower: TurnFollower;
  #current: Supervision | null = null;

  constructor(parts: SupervisorParts, session: SessionRuntime) {
    this.#parts = parts;
    this.#session = session;
    this.#follower = new TurnFollower({
      ...{ session, broadcaster: parts.broadcaster, storage: parts.storage },
      onChange: () => this.#current?.onChange(),
      onSpent: (turnId, credits) => turnId === this.#current?.turnId && this.#current.onSpent?.(credits),
    });
  }

  close(): void {
    this.#follower.close();
  }

  /** Returns the ID of a turn that was accepted earlier; undefined if there is none. */
  async find(clientTurnId: string): Promise<string | undefined> {
    const { log, record } = this.#session;
    // A session without events has no database yet.
    return log.lastSeq === 0 ? undefined : readTurnId(await upToDateQuery(this.#parts.storage, record.id), clientTurnId);
  }

  /** Starts or queues a turn, unless it exists, and returns its ID. @param onAccepted runs before the turn begins */
  async begin(
    call: SessionCall,
    turn: Pick<NewTurn, "text" | "attachments"> & { readonly clientTurnId: string },
    onAccepted?: (turnId: string) => Promise<unknown>,
  ): Promise<string> {
    const message = { type: "run_turn", sessionId: this.#session.record.id, whenBusy: "queue", ...turn } as const;
    const { turnId } = await this.#parts.turns.acceptTurn(message, call);
    try {
      await onAccepted?.(turnId);
    } finally {
      call.replied();
    }
    return turnId;
  }

  /** Returns the last event of a turn. @throws GatewayError SESSION_NOT_FOUND */
  async end(supervision: Supervision): Promise<TurnEnd> {
    const { turnId, userId, stop, interrupted } = supervision;
    const session = this.#session;
    this.#current = supervision;
    supervision.onChange();
    const ending = this.#follower.end(turnId, !isOpenTurn(session, turnId), AbortSignal.any([interrupted, stop]));
    const end = await ending.catch(async (error: unknown) => {
      interrupted.throwIfAborted();
      if (error !== stop.reason) throw error;
      await stopTurn(session, turnId, userId);
      return this.#follower.end(turnId, false, interrupted);
    });
    if (end === null) throw new GatewayError("SESSION_NOT_FOUND", "The session was deleted.", { sessionId: session.record.id });
    return end;
  }
}
