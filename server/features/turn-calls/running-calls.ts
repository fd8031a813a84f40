import type { TurnResult } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { type AccessHolder, accessError, type OpenAccess } from "../../identity/people/access/open-access.ts";
import type { OwnerCalls } from "../../sessions/directory/owner-calls.ts";
import { sessionNotFound } from "../../sessions/errors.ts";
import type { Restriction } from "../../sessions/log/broadcaster.ts";
import type { CallStart } from "./turn-result.ts";

interface RunningCall {
  readonly tenantId: string;
  readonly userId: string;
  readonly sessionId: string;
  readonly interruption: AbortController;
  readonly result: Promise<TurnResult>;
}

/** The calls whose turns have not ended. They outlast their requests, and a repeated request joins the call of the first. */
export class RunningCalls {
  readonly #owners: Pick<OwnerCalls, "whileOwned">;
  readonly #access: Pick<OpenAccess, "hold" | "release">;
  /** By the ID of the first turn. */
  readonly #calls = new Map<string, RunningCall>();
  #isStopped = false;

  constructor(owners: Pick<OwnerCalls, "whileOwned">, access: Pick<OpenAccess, "hold" | "release">) {
    this.#owners = owners;
    this.#access = access;
  }

  /** Returns the result of a call. Starts it unless it is running. It acts for its member, so it is interrupted if they lose access. */
  join(
    membership: Membership,
    { sessionId, turnId }: CallStart,
    run: (interrupted: AbortSignal) => Promise<TurnResult>,
  ): Promise<TurnResult> {
    if (this.#isStopped) throw shuttingDown();
    const known = this.#calls.get(turnId);
    if (known !== undefined) return known.result;
    const interruption = new AbortController();
    const holder: AccessHolder = { accessEnded: (end) => interruption.abort(accessError(end)) };
    this.#access.hold(holder, { membership, expiresAt: null }, "session:write");
    const result = this.#owners.whileOwned(sessionId, interruption.signal, run);
    this.#calls.set(turnId, { tenantId: membership.tenantId, userId: membership.userId, sessionId, interruption, result });
    const forget = () => {
      this.#calls.delete(turnId);
      this.#access.release(holder);
    };
    result.then(forget, forget);
    return result;
  }

  /** Interrupts the calls of those who cannot see a session any longer, so that nothing answers or corrects in their name. */
  restrict({ sessionId, readers }: Restriction): void {
    for (const call of this.#calls.values()) {
      if (call.sessionId === sessionId && !readers.includes(call.userId)) call.interruption.abort(sessionNotFound(sessionId));
    }
  }

  /** Interrupts the calls of a tenant. Their turns are not affected. */
  async stopTenant(tenantId: string): Promise<void> {
    const calls = [...this.#calls.values()].filter((call) => call.tenantId === tenantId);
    await interrupt(calls, new GatewayError("TENANT_SUSPENDED", "An operator has suspended or archived the tenant."));
  }

  /** Interrupts all calls, and starts no further ones. Their turns are not affected. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await interrupt([...this.#calls.values()], shuttingDown());
  }
}

async function interrupt(calls: readonly RunningCall[], reason: GatewayError): Promise<void> {
  for (const { interruption } of calls) interruption.abort(reason);
  // Lets the waiting requests send their errors. The calls are not awaited, because one may wait for a commit that never comes.
  await new Promise(setImmediate);
}

function shuttingDown(): GatewayError {
  return new GatewayError(
    "SHUTTING_DOWN",
    "The gateway is shutting down. Repeat the request with the same Idempotency-Key to get the result.",
  );
}
