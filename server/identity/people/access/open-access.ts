import { CLOSE_CODES, type CloseCode } from "../../../../generated/gateway/close-codes.ts";
import type { ErrorCode, Permission } from "../../../../generated/gateway/types.ts";
import { closedTenant, type TenantGate } from "../../../core/platform/tenant-gate.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { type Membership, OperatorAccess } from "../../../core/request/membership.ts";
import { VisitorAccess } from "../../../core/request/visitor.ts";
import { Expiry } from "./expiry.ts";

/** An authenticated caller. */
export interface Authenticated {
  membership: Membership;
  /** Expiry time of the token in Unix milliseconds; null if it does not expire. */
  expiresAt: number | null;
}

/** Reason for which a caller loses access. */
export interface AccessEnd {
  readonly closeCode: CloseCode;
  readonly reason: string;
  /** Sent as an error before the connection is closed; null if the close code says enough. */
  readonly error: string | null;
  /** Code of the error, if the caller has lost access for another reason than its credential or role. */
  readonly code?: ErrorCode;
}

export const ACCESS_ENDS = {
  expired: {
    closeCode: CLOSE_CODES.NOT_AUTHENTICATED,
    reason: "The token has expired.",
    error: "The token has expired. Authenticate again before it does.",
  },
  signedOut: {
    closeCode: CLOSE_CODES.NOT_AUTHENTICATED,
    reason: "The session was ended. Sign in again.",
    error: "The session was ended. Sign in again.",
  },
  keyRevoked: {
    closeCode: CLOSE_CODES.NOT_AUTHENTICATED,
    reason: "The API key is no longer valid.",
    error: "The API key is no longer valid. Use another one.",
  },
  visitRevoked: {
    closeCode: CLOSE_CODES.NOT_AUTHENTICATED,
    reason: "The room token was revoked.",
    error: "The room token was revoked.",
  },
  removed: { closeCode: CLOSE_CODES.FORBIDDEN, reason: "You are no longer a member of this tenant.", error: null },
  changed: { closeCode: CLOSE_CODES.PERMISSIONS_CHANGED, reason: "Your permissions have changed. Reconnect.", error: null },
} as const satisfies Readonly<Record<string, AccessEnd>>;

/** Returns the error for a request whose caller has lost access. */
export function accessError({ closeCode, reason, code }: AccessEnd): GatewayError {
  const isForbidden = closeCode === CLOSE_CODES.FORBIDDEN || closeCode === CLOSE_CODES.PERMISSIONS_CHANGED;
  return new GatewayError(code ?? (isForbidden ? "FORBIDDEN" : "AUTH_FAILED"), reason);
}

/** A connection, an event stream or a request that depends on the access of its caller. */
export interface AccessHolder {
  /** Closes it. The client has to be gone within a second. */
  accessEnded(end: AccessEnd): void;
}

/** Access of a holder. */
interface Grant {
  readonly caller: Authenticated;
  readonly needs: Permission | null;
  /** Whether the caller had the needed permission when it was granted. */
  readonly wasAllowed: boolean;
  readonly expiry: Expiry | null;
}

/** An end that also applies to callers who were authenticated before it, and open something after it. */
interface RecentEnd {
  readonly which: (membership: Membership) => boolean;
  readonly end: AccessEnd;
  /** Unix milliseconds. */
  readonly until: number;
}

/** Time for which the tokens of an ended session are rejected, in ms. Longer than the lifetime of a token of the gateway's own issuer. */
const ENDED_MS = 11 * 60_000;
/** Maximum time between the authentication of a caller and its connection, in ms. */
const OPENING_MS = 60_000;

/**
 * Everything that is open on behalf of callers: sockets, editors, event streams and requests. Closes it when the token expires, when
 * the session or the API key behind it ends, and when the member is removed or gets other permissions.
 */
export class OpenAccess {
  readonly #now: () => number;
  readonly #gate: Pick<TenantGate, "closedState"> | undefined;
  readonly #grants = new Map<AccessHolder, Grant>();
  /** Ended sessions, oldest first, with the time until which their tokens are rejected. */
  readonly #endedSessions = new Map<string, number>();
  #recentEnds: RecentEnd[] = [];

  /** @param now returns Unix milliseconds */
  constructor(now: () => number, gate?: Pick<TenantGate, "closedState">) {
    this.#gate = gate;
    this.#now = now;
  }

  /** Number of connections, streams and requests that are open. */
  get size(): number {
    return this.#grants.size;
  }

  /**
   * Ties a holder to the access of its caller, in place of an earlier one. Closes the holder at once if that access has ended meanwhile.
   *
   * @param needs permission that the holder depends on: it is closed when the caller loses or gains it
   */
  hold(holder: AccessHolder, caller: Authenticated, needs: Permission | null = null): void {
    this.release(holder);
    const { membership, expiresAt } = caller;
    const end = this.#endOf(membership);
    if (end !== null) {
      holder.accessEnded(endFor(membership, end));
      return;
    }
    const expiry = expiresAt === null ? null : new Expiry(this.#now);
    this.#grants.set(holder, { caller, needs, wasAllowed: needs === null || membership.may(needs), expiry });
    expiry?.at(expiresAt, () => this.#close(holder, ACCESS_ENDS.expired));
  }

  /** Returns when the access of a holder expires, in Unix milliseconds; null if it does not. */
  expiryOf(holder: AccessHolder): number | null {
    return this.#grants.get(holder)?.caller.expiresAt ?? null;
  }

  /** Forgets a holder that has closed. */
  release(holder: AccessHolder): void {
    this.#grants.get(holder)?.expiry?.stop();
    this.#grants.delete(holder);
  }

  /** Ends a session of the issuer: closes all that is open by it, and rejects its tokens from now on. */
  endSession(sessionId: string): void {
    const now = this.#now();
    for (const [ended, until] of this.#endedSessions) {
      if (until > now) break;
      this.#endedSessions.delete(ended);
    }
    this.#endedSessions.delete(sessionId);
    this.#endedSessions.set(sessionId, now + ENDED_MS);
    this.#closeAll(({ caller }) => caller.membership.signIn?.sessionId === sessionId, ACCESS_ENDS.signedOut);
  }

  /** Closes all that is open by certain memberships and their visitors. New requests have to be rejected by their authentication. */
  end(which: (membership: Membership) => boolean, end: AccessEnd): void {
    const now = this.#now();
    this.#recentEnds = [...this.#recentEnds.filter(({ until }) => until > now), { which, end, until: now + OPENING_MS }];
    this.#closeAll(({ caller: { membership } }) => concerns(which, membership), end);
  }

  /** Like `end`, but only for what members have open now, because the reason may cease at any time. */
  endOpen(which: (membership: Membership) => boolean, end: AccessEnd): void {
    this.#closeAll(({ caller: { membership } }) => !(membership instanceof VisitorAccess) && which(membership), end);
  }

  /** Closes all that is open in tenants that the gate rejects. */
  endClosedTenants(): void {
    for (const [holder, { caller }] of [...this.#grants]) {
      const end = this.#endByGate(caller.membership);
      if (end !== null) this.#close(holder, end);
    }
  }

  /** Closes what depends on a permission that a member has gained or lost. Call it after the change. */
  changed(which: (membership: Membership) => boolean): void {
    this.#closeAll(
      ({ caller: { membership }, needs, wasAllowed }) =>
        needs !== null && concerns(which, membership) && membership.may(needs) !== wasAllowed,
      ACCESS_ENDS.changed,
    );
  }

  /**
   * Checks that the session of a token has not ended.
   *
   * @throws GatewayError AUTH_FAILED
   */
  check(sessionId: string | undefined): void {
    if (this.#hasEnded(sessionId)) throw new GatewayError("AUTH_FAILED", ACCESS_ENDS.signedOut.reason);
  }

  #hasEnded(sessionId: string | undefined): boolean {
    return sessionId !== undefined && (this.#endedSessions.get(sessionId) ?? 0) > this.#now();
  }

  /** Returns why an authenticated caller has lost access; null if it has not. */
  #endOf(membership: Membership): AccessEnd | null {
    if (this.#hasEnded(membership.signIn?.sessionId)) return ACCESS_ENDS.signedOut;
    return this.#recentEnds.find(({ which }) => concerns(which, membership))?.end ?? this.#endByGate(membership);
  }

  #endByGate(membership: Membership): AccessEnd | null {
    const state = this.#gate?.closedState(membership.tenantId);
    if (state === undefined || membership instanceof OperatorAccess) return null;
    const { code, message } = closedTenant(state);
    const closeCode = state === "suspended" ? CLOSE_CODES.TENANT_SUSPENDED : CLOSE_CODES.TENANT_ARCHIVED;
    return { closeCode, reason: message, error: message, code };
  }

  #closeAll(which: (grant: Grant) => boolean, end: AccessEnd): void {
    for (const [holder, grant] of [...this.#grants]) if (which(grant)) this.#close(holder, endFor(grant.caller.membership, end));
  }

  #close(holder: AccessHolder, end: AccessEnd): void {
    this.release(holder);
    holder.accessEnded(end);
  }
}

/** Whether a change concerns a caller, or the issuer of their room token. */
function concerns(which: (membership: Membership) => boolean, membership: Membership): boolean {
  return which(membership) || (membership instanceof VisitorAccess && which(membership.issuer));
}

/** Returns the reason that a caller receives. A visitor learns nothing about the issuer of their token, and asks for a new one. */
function endFor(membership: Membership, end: AccessEnd): AccessEnd {
  const isOfIssuer = membership instanceof VisitorAccess && (end === ACCESS_ENDS.keyRevoked || end === ACCESS_ENDS.removed);
  return isOfIssuer ? ACCESS_ENDS.changed : end;
}
