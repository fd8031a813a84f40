import type { OperatorAuthority } from "../../../core/platform/operator-authority.ts";
import type { TenantGate } from "../../../core/platform/tenant-gate.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import {
  APPLICATION_KEY,
  type Claims,
  CredentialAccess,
  Member,
  type Membership,
  OperatorAccess,
} from "../../../core/request/membership.ts";
import { NO_ROLE } from "../../../core/request/role-grant.ts";
import { isVisitor, notForVisitors, VISITOR } from "../../../core/request/visitor.ts";
import type { Authenticated, OpenAccess } from "../access/open-access.ts";
import type { MemberDirectory } from "../members/member-directory.ts";

/** Prefix of room tokens. It keeps them from the verifier, which accepts any token in dev mode. */
export const ROOM_TOKEN = "dimrt.";

/** Verifies tokens. */
export interface TokenVerifier {
  /**
   * @param address IP address of the caller
   * @throws GatewayError AUTH_FAILED, AUTH_RATE_LIMITED; SHUTTING_DOWN if no token can be verified yet
   */
  verify(token: string, address: string): Promise<Claims>;
  /** Rejects if the token issuer is unavailable. Omitted if there is no issuer. */
  check?(): Promise<void>;
}

/** Authenticates API keys. */
export interface KeyAuthenticator {
  /**
   * Authenticates the bearer of an API key. Returns null if the token is none.
   *
   * @throws GatewayError AUTH_FAILED, AUTH_RATE_LIMITED, FORBIDDEN
   */
  authenticate(token: string, address: string): Promise<Authenticated> | null;
}

/** Decisions of the level above tenants. */
interface Platform {
  readonly gate: Pick<TenantGate, "check">;
  readonly operators: Pick<OperatorAuthority, "includes">;
  /** Rejects sign-ins that a tenant does not accept. Null if people have no accounts at the gateway. */
  readonly signIns: { check(claims: Claims): Promise<void> } | null;
  readonly roomTokens: { authenticate(token: string): Promise<Authenticated> };
}

/** Identity of every caller in dev mode. */
export const DEVELOPER: Claims = { userId: "dev-user-001", email: "developer@example.com", tenantId: "dev", expiresAt: null };

/** Accepts any token as that of the developer. */
export const devVerifier: TokenVerifier = { verify: async () => DEVELOPER };

/** Authenticates callers: the token determines the identity, the membership the permissions. */
export class Authenticator {
  readonly #verifier: TokenVerifier;
  readonly #members: MemberDirectory;
  readonly #access: OpenAccess;
  readonly #keys: KeyAuthenticator;
  readonly #platform: Platform;

  constructor(verifier: TokenVerifier, members: MemberDirectory, access: OpenAccess, keys: KeyAuthenticator, platform: Platform) {
    this.#platform = platform;
    this.#verifier = verifier;
    this.#members = members;
    this.#access = access;
    this.#keys = keys;
  }

  /**
   * @param address IP address of the caller
   * @param owner current owner of the connection. A token of another user is rejected before it can create a membership
   * @throws GatewayError AUTH_FAILED, AUTH_RATE_LIMITED, FORBIDDEN, INVALID_STATE, TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  async authenticate(token: string, address: string, owner: Membership | null = null): Promise<Authenticated> {
    const byKey = await this.#byKey(token, address);
    if (byKey !== null) {
      checkOwner(owner, byKey.membership);
      return byKey;
    }
    return this.#enter(token, address, (claims) => {
      checkOwner(owner, claims);
      return this.#memberOf(claims);
    });
  }

  /** Like `authenticate`, but also accepts a room token, which all other methods reject. */
  async roomClient(token: string, address: string, owner: Membership | null = null): Promise<Authenticated> {
    if (!token.startsWith(ROOM_TOKEN)) return this.authenticate(token, address, owner);
    const visitor = await this.#platform.roomTokens.authenticate(token);
    checkOwner(owner, visitor.membership);
    return visitor;
  }

  /** Like `authenticate`, but also accepts the token of an application, which all other methods reject. */
  async mcpClient(token: string, address: string): Promise<Authenticated> {
    return (await this.#byKey(token, address)) ?? this.#enter(token, address, (claims) => this.#memberOf(claims), true);
  }

  /**
   * Authenticates a caller who need not be a member of the tenant. The returned membership has no permissions, unless it is that of an
   * API key, and only an email address that the caller owns, because invitations are for addresses.
   *
   * @param address IP address of the caller
   * @throws GatewayError AUTH_FAILED, AUTH_RATE_LIMITED, FORBIDDEN, TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  async identify(token: string, address: string): Promise<Authenticated> {
    const caller = (await this.#byKey(token, address)) ?? (await this.#enter(token, address, withoutRole));
    this.#platform.gate.check(caller.membership.tenantId);
    return caller;
  }

  /**
   * Authenticates an operator, whatever the state of the tenant in their token. The returned membership has no permissions.
   *
   * @param address IP address of the caller
   * @throws GatewayError AUTH_FAILED, AUTH_RATE_LIMITED, FORBIDDEN
   */
  async operator(token: string, address: string): Promise<Authenticated> {
    if ((await this.#byKey(token, address)) !== null) throw new GatewayError("FORBIDDEN", "API keys cannot be used for this. Sign in.");
    const { membership, expiresAt } = await this.#enter(token, address, withoutRole);
    if (!(await this.#platform.operators.includes(membership))) {
      throw new GatewayError("FORBIDDEN", "Only operators of the gateway can do this.");
    }
    return { membership: new OperatorAccess(membership.member, { signIn: membership.signIn }), expiresAt };
  }

  /** Authenticates the bearer of an API key. Returns null if the token is none. */
  async #byKey(token: string, address: string): Promise<Authenticated | null> {
    const caller = await this.#keys.authenticate(token, address);
    if (caller !== null) this.#platform.gate.check(caller.membership.tenantId);
    return caller;
  }

  async #memberOf(claims: Claims): Promise<Member> {
    this.#platform.gate.check(claims.tenantId);
    if (this.#platform.signIns !== null) await this.#platform.signIns.check(claims);
    return this.#members.membership(claims);
  }

  /** Verifies a token, and admits its bearer. */
  async #enter(token: string, address: string, memberOf: (claims: Claims) => Promise<Member>, isMcp = false): Promise<Authenticated> {
    if (token.startsWith(ROOM_TOKEN)) throw notForVisitors();
    const claims = await this.#verifier.verify(token, address);
    if (isVisitor(claims.userId))
      throw new GatewayError("AUTH_FAILED", `User IDs that begin with "${VISITOR}" are reserved for room tokens.`);
    const { scopes } = claims;
    if (scopes !== undefined && !isMcp) throw new GatewayError("AUTH_FAILED", "The token is valid only at the MCP endpoint.");
    // The verifier may have answered from its cache.
    this.#access.check(claims.sessionId);
    const member = await memberOf(claims);
    const key = scopes === undefined ? null : { id: APPLICATION_KEY, version: 0, permissions: new Set(scopes) };
    const isKnown = key !== null || claims.sessionId !== undefined || claims.authenticatedAt !== undefined;
    const membership = isKnown ? new CredentialAccess(member, { key, signIn: claims }) : member;
    return { membership, expiresAt: claims.expiresAt };
  }
}

/** @throws GatewayError INVALID_STATE if a connection belongs to another user */
function checkOwner(owner: Membership | null, caller: Pick<Membership, "tenantId" | "userId">): void {
  if (owner === null || (owner.tenantId === caller.tenantId && owner.userId === caller.userId)) return;
  throw new GatewayError("INVALID_STATE", "The connection belongs to another user. Open a new connection.");
}

/** Returns the bearer of a token as a member without permissions. */
async function withoutRole({ userId, tenantId, email, hasUnverifiedEmail }: Claims): Promise<Member> {
  return new Member(userId, tenantId, hasUnverifiedEmail ? "" : email, NO_ROLE);
}
