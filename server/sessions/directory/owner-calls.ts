import { LaterError } from "../../core/jobs/job.ts";
import { backgroundRetries, followOwner } from "../../core/request/follow-owner.ts";
import { GatewayError, shuttingDown } from "../../core/request/gateway-error.ts";
import type { Gateways, Peer } from "../../core/util/gateways.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionDirectory } from "./session-directory.ts";

/** Identifies a session. */
export interface SessionKey {
  readonly tenantId: string;
  readonly sessionId: string;
}

/**
 * Runs on the gateway that owns a session.
 *
 * @throws GatewayError SESSION_NOT_FOUND; OWNER_UNAVAILABLE if the owner does not respond, and no other gateway takes over in time
 * @throws the reason of the signal
 */
export type SessionOperation<Request, Result> = (request: SessionKey & Request, signal?: AbortSignal) => Promise<Result>;

const NEVER = new AbortController().signal;

/** Failure of an operation whose session has moved to another gateway. */
export class SessionMoved extends GatewayError {
  constructor() {
    super("SHUTTING_DOWN", "The session moves to another gateway.");
  }
}

/** @throws GatewayError SHUTTING_DOWN, after which the next owner of the session repeats the operation */
export function expectNoShutdown({ state: { closing } }: SessionRuntime): void {
  if (closing === "shutdown" || closing === "suspended") throw shuttingDown();
}

/** Runs the work that the gateway does in the background on the gateway that owns its session. */
export class OwnerCalls {
  readonly #directory: Pick<SessionDirectory, "find">;
  readonly #gateways: Gateways;
  /** Interrupts the operations of `whileOwned`, each with its session. */
  readonly #served = new Map<AbortController, string>();
  #isClosing = false;

  constructor(directory: Pick<SessionDirectory, "find">, gateways: Gateways) {
    this.#directory = directory;
    this.#gateways = gateways;
  }

  /** Whether sessions can move. */
  get isCluster(): boolean {
    return this.#gateways.isCluster;
  }

  /**
   * Returns a function that runs an operation wherever its session is. Request and result must be JSON. It runs again if the response
   * was lost.
   */
  define<Request, Result>(
    name: string,
    run: (session: SessionRuntime, request: SessionKey & Request, signal: AbortSignal) => Promise<Result> | Result,
  ): SessionOperation<Request, Result> {
    const here = async (session: SessionRuntime, request: SessionKey & Request, signal: AbortSignal) => {
      try {
        return await run(session, request, signal);
      } catch (error) {
        // A shutdown ends git, hooks and agents, so their failure says nothing about the work.
        if (!signal.aborted) expectNoShutdown(session);
        throw error;
      }
    };
    const ask = this.serve(name, here);
    return (request, signal = NEVER) =>
      this.reach(
        request,
        signal,
        (session, interrupted) => here(session, request, interrupted),
        (owner) => ask(owner, request, signal),
      );
  }

  /** Runs an operation for other gateways. Returns the function that asks one of them for it. */
  serve<Request, Result>(
    name: string,
    run: (session: SessionRuntime, request: SessionKey & Request, closed: AbortSignal) => Promise<Result> | Result,
  ): (owner: Peer, request: SessionKey & Request, signal: AbortSignal) => Promise<Result> {
    this.#gateways.serve<SessionKey & Request>(name, async (request, closed) => {
      if (this.#isClosing) throw shuttingDown();
      const session = await this.#directory.find(request.tenantId, request.sessionId);
      return this.whileOwned(request.sessionId, closed, async (signal) => run(session, request, signal));
    });
    return (owner, request, signal) => this.#gateways.call<Result>(owner, name, request, signal);
  }

  /** Runs an operation with a signal that is also aborted when its session moves. It then fails with `SHUTTING_DOWN`. */
  async whileOwned<Result>(sessionId: string, signal: AbortSignal, run: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    const moved = new AbortController();
    this.#served.set(moved, sessionId);
    try {
      return await run(signal === NEVER ? moved.signal : AbortSignal.any([signal, moved.signal]));
    } catch (error) {
      throw moved.signal.aborted ? new SessionMoved() : error;
    } finally {
      this.#served.delete(moved);
    }
  }

  /** Interrupts the calls that wait for a session which has moved. Their gateways ask the next owner. */
  evict(sessionId: string): void {
    for (const [moved, id] of this.#served) if (id === sessionId) moved.abort(new LaterError(0));
  }

  /** Rejects further calls of other gateways, so that none loads a session while this one shuts down. They ask the next owner. */
  close(): void {
    this.#isClosing = true;
  }

  /**
   * Calls one of two functions, depending on where a session is, and follows the session if it moves. Throws like a `SessionOperation`.
   *
   * @param here gets `signal`, which is also aborted with a `LaterError` when the session moves
   */
  reach<Result>(
    { tenantId, sessionId }: SessionKey,
    signal: AbortSignal,
    here: (session: SessionRuntime, interrupted: AbortSignal) => Promise<Result>,
    there: (owner: Peer) => Promise<Result>,
  ): Promise<Result> {
    const exhausted = () =>
      new GatewayError("OWNER_UNAVAILABLE", "The gateway that has the session does not answer. Retry later.", { sessionId });
    const untilMoved = async (): Promise<Result> => {
      const session = await this.#directory.find(tenantId, sessionId);
      if (!this.isCluster) return here(session, signal);
      return this.whileOwned(sessionId, signal, (interrupted) => here(session, interrupted)).catch((error: unknown) => {
        if (error instanceof SessionMoved && !this.#isClosing) return untilMoved();
        throw error;
      });
    };
    return followOwner(untilMoved, there, backgroundRetries(exhausted, signal));
  }
}
