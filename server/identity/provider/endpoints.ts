import type { BetterAuthPlugin, GenericEndpointContext, Session, User } from "better-auth";
import { APIError, createAuthEndpoint, getSessionFromCtx } from "better-auth/api";
import { type JwtOptions, signJWT } from "better-auth/plugins";
import { CUSTOM_ROUTES } from "../../../generated/gateway/custom-routes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { OpenedInvitation } from "../../../generated/gateway/types.ts";
import type { SocialService } from "../../core/config/social-sign-in.ts";
import { freeAddress } from "./address-claims.ts";
import type { IdentityDatabase } from "./database.ts";
import { type GatewayLink, NoResponseError } from "./gateway-link.ts";
import type { SignedInPerson, SsoProvider } from "./protocol.ts";
import { SSO_REQUIRED, TOKEN_LIFETIME_S } from "./protocol.ts";
import type { RefreshTokens } from "./refresh-tokens.ts";
import { APPLICATION_METHOD, authenticatedAt, CONSENT_PATH, type SessionOrigin, signedInAt } from "./session-origins.ts";
import type { SocialAccounts } from "./social/social-accounts.ts";
import { withBody } from "./spec-endpoint.ts";
import { expireSession } from "./sso/directories.ts";
import type { SsoRegistry } from "./sso/sso-registry.ts";
import type { Accounts } from "./store/account-store.ts";

export interface EndpointsOptions {
  readonly gateway: GatewayLink;
  readonly database: IdentityDatabase;
  readonly refreshTokens: RefreshTokens;
  readonly companies: SsoRegistry;
  readonly signing: JwtOptions;
  /** Services with which people can sign in. */
  readonly services: readonly SocialService[];
  readonly socialAccounts: Pick<SocialAccounts, "waysOf">;
}

type StoredSession = Session & Partial<SessionOrigin>;

/** A person who has signed in. */
export interface SignedIn {
  readonly user: User & { readonly twoFactorEnabled?: boolean };
  readonly session: StoredSession;
}

/** Endpoints that would turn an old session into a new one. */
const NEEDS_RECENT_SIGN_IN = new Set([
  CONSENT_PATH,
  "/device/approve",
  "/services/link",
  "/services/unlink",
  "/passkey/generate-register-options",
]);
/**
 * Endpoints that would give access to all tenants of a person. A session that began with single sign-on opens only the company's
 * tenant, so it cannot use them.
 */
const NEEDS_OWN_SIGN_IN =
  /^\/(change-password|services\/(un)?link|two-factor\/(enable|disable|generate-backup-codes)|passkey\/(generate-register|verify-registration|delete|update).*)$/;

/** Endpoints that add something to an account which a reset by email does not remove. */
const ADDS_FACTOR = new Set(["/two-factor/enable", "/passkey/generate-register-options"]);

const TOO_OLD = { code: "SIGN_IN_TOO_OLD", message: "Your sign-in is older than this tenant allows. Sign in again." };
const INVITATION_COOKIE = "invitation";
const DISCLAIMED_COOKIE = "disclaimed";
const INVITATION_S = 3600;
const { signIn: ROUTES } = CUSTOM_ROUTES;

/** The gateway's own endpoints: access tokens, sessions, and joining a tenant by invitation. */
export function endpoints({ gateway, services, socialAccounts, database, refreshTokens, companies, signing }: EndpointsOptions) {
  /** Ends a session. The trigger of the database notifies the gateway. */
  const end = (sessionId: string) => database.endSession("id", sessionId);

  /** Finds the caller by refresh token, else by cookie. */
  const callerOf = async (context: GenericEndpointContext, refreshToken?: string): Promise<SignedIn> => {
    if (refreshToken === undefined) return signedIn(context);
    const owner = await refreshTokens.ownerOf(refreshToken, Date.now());
    if (owner === null) throw notSignedIn();
    if (owner.isReused) {
      await end(owner.sessionId);
      throw new APIError("UNAUTHORIZED", {
        code: "REFRESH_REUSED",
        message: "The refresh token was used before, so this session was ended. Sign in again.",
      });
    }
    const caller = await findSignIn(context, owner.sessionId);
    if (caller === null) throw notSignedIn();
    return caller;
  };

  return {
    id: "diminuendo",
    endpoints: {
      accessToken: createAuthEndpoint("/access-token", withBody(ROUTES.accessToken), async (context) => {
        const { tenantId, refreshToken } = context.body;
        const { user, session } = await callerOf(context, refreshToken);
        const expiresIn = await enterTenant({ gateway, database }, { user, session }, tenantId, await invitationOf(context));
        // A token that was not given must not use up the refresh token.
        const next = refreshToken === undefined ? null : await refreshTokens.replace(refreshToken, Date.now());
        const accessToken = await signJWT(context, { options: signing, payload: tokenClaims({ user, session }, tenantId, expiresIn) });
        return context.json({ accessToken, expiresIn, ...(next === null ? {} : { refreshToken: next }) });
      }),
      tenants: createAuthEndpoint("/tenants", withBody(ROUTES.tenants), async (context) => {
        const caller = await callerOf(context, context.body.refreshToken);
        const person = { ...toSignedInPerson(caller), invitation: await invitationOf(context) };
        const all = await askGateway(() => gateway.ask("tenants", person));
        const judged = await Promise.all(
          all.map(async (tenant) => ({ tenant, ...(await standingIn(gateway, caller.session, tenant.tenantId)) })),
        );
        const tenants = judged
          .filter(({ isAllowed }) => isAllowed)
          .map(({ tenant, leftS }) => (leftS > 0 ? tenant : { ...tenant, needsSignIn: true }));
        return context.json({ tenants, ...(tenants.length < all.length ? { needsSso: true } : {}) });
      }),
      sessions: createAuthEndpoint("/sessions", { method: "GET" }, async (context) => {
        const { user, session: current } = await signedIn(context);
        const sessions = visibleSessions(await context.context.internalAdapter.listSessions(user.id), current);
        const devices = sessions.filter(({ method }) => method !== APPLICATION_METHOD);
        return context.json({ sessions: devices.map((session) => toSessionView(session, current.id)) });
      }),
      endSessions: createAuthEndpoint("/sessions/end", withBody(ROUTES.endSessions), async (context) => {
        const { id, others, refreshToken } = context.body;
        const { user, session: current } = await callerOf(context, refreshToken);
        const sessions = visibleSessions(await context.context.internalAdapter.listSessions(user.id), current);
        const ending = sessions.filter((session) => (others ? session.id !== current.id : session.id === (id ?? current.id)));
        for (const session of ending) await end(session.id);
        return context.json({ ended: ending.length });
      }),
      invitation: createAuthEndpoint("/invitation", withBody(ROUTES.openInvitation), async (context) => {
        const { name, attributes } = context.context.createAuthCookie(INVITATION_COOKIE, { maxAge: INVITATION_S });
        if (!(await askGateway(() => gateway.ask("may-join", { email: null, invitation: context.body.token })))) throw invalidInvitation();
        await context.setSignedCookie(name, context.body.token, context.context.secret, attributes);
        const email = await askGateway(() => gateway.ask("invited-address", { invitation: context.body.token }));
        const holder = email === null ? undefined : (await context.context.internalAdapter.findUserByEmail(email))?.user;
        await noteDisclaimed(context, context.body.isNotMine ? holder?.id : undefined);
        return context.json({
          success: true,
          ...(email !== null && { email }),
          ...(holder && { account: holder.email }),
        } satisfies OpenedInvitation);
      }),
      accept: createAuthEndpoint("/accept", withBody(ROUTES.accept), async (context) => {
        const { user, session } = await signedIn(context);
        const invitation = await invitationOf(context);
        const company = session.provider ? companies.find(session.provider) : undefined;
        // The token of an invitation begins with its tenant.
        if (session.provider && !invitation?.startsWith(`${company?.tenantId}.`)) throw ownSignInRequired();
        const question = { userId: user.id, email: user.email, isVerified: user.emailVerified, invitation: invitation ?? "" };
        const joined = invitation === null ? null : await askGateway(() => gateway.ask("accept", question));
        if (joined === null) throw invalidInvitation();
        const { name, attributes } = context.context.createAuthCookie(INVITATION_COOKIE);
        context.setCookie(name, "", { ...attributes, maxAge: 0 });
        return context.json(joined);
      }),
      offeredProviders: createAuthEndpoint("/providers", { method: "GET" }, async (context) => {
        await askGateway(() => companies.refresh());
        const { offered, all } = companies;
        return context.json({ providers: offered.map(shownProvider), hasOthers: offered.length < all.length });
      }),
      offeredServices: createAuthEndpoint("/services", { method: "GET" }, async (context) => context.json({ services })),
      linkedServices: createAuthEndpoint("/services/linked", { method: "GET" }, async (context) => {
        return context.json(await socialAccounts.waysOf((await signedIn(context)).user.id));
      }),
      linkedProviders: createAuthEndpoint("/providers/linked", { method: "GET" }, async (context) => {
        const { user } = await signedIn(context);
        return context.json({ providers: (await companies.ofPerson(user.id)).map(shownProvider) });
      }),
    },
  } satisfies BetterAuthPlugin;
}

/** Returns a session with its person; null if it has ended or expired. */
export async function findSignIn({ context }: GenericEndpointContext, sessionId: string): Promise<SignedIn | null> {
  const session = await context.adapter.findOne<Session>({ model: "session", where: [{ field: "id", value: sessionId }] });
  const user = session === null ? null : await context.internalAdapter.findUserById(session.userId);
  return session === null || user === null || new Date(session.expiresAt).getTime() < Date.now() ? null : { session, user };
}

/** Applies the membership and the rules of a tenant to a session. Returns the lifetime of its next token, in seconds. @throws APIError */
export async function enterTenant(
  { gateway, database }: Pick<EndpointsOptions, "gateway" | "database">,
  { user, session }: SignedIn,
  tenantId: string,
  invitation: string | null,
): Promise<number> {
  // A provider must not redirect the email of other tenants than its own.
  const storesAddress = Boolean(session.provider) || (await database.isAddressAccepted(user.id));
  const person = { ...toSignedInPerson({ user, session }), invitation };
  const role = await askGateway(() => gateway.ask("membership", { ...person, tenantId, storesAddress }));
  if (role === null) throw new APIError("FORBIDDEN", { code: "NOT_A_MEMBER", message: "You are not a member of this tenant." });
  const { isAllowed, leftS } = await standingIn(gateway, session, tenantId);
  if (!isAllowed) throw new APIError("FORBIDDEN", SSO_REQUIRED);
  if (leftS > 0) return Math.min(leftS, TOKEN_LIFETIME_S);
  // The session still opens the person's other tenants.
  if (!session.provider) throw new APIError("FORBIDDEN", TOO_OLD);
  await expireSession(database.store, session.id);
  throw notSignedIn();
}

/** Returns whether a tenant accepts the kind of a session, and for how many more seconds. */
async function standingIn(gateway: GatewayLink, session: StoredSession, tenantId: string): Promise<{ isAllowed: boolean; leftS: number }> {
  const { userId, provider = null } = session;
  const { isAllowed, maxAgeMs } = await askGateway(() => gateway.ask("sign-in-rules", { tenantId, userId, provider }));
  return { isAllowed, leftS: Math.floor((signedInAt(session) + (maxAgeMs ?? Number.POSITIVE_INFINITY) - Date.now()) / 1000) };
}

function shownProvider({ id, tenantId, company }: SsoProvider) {
  return { id, tenantId, company };
}

/** Whether a person without an account may create one: with a valid invitation for this address. */
export async function mayJoin(gateway: GatewayLink, context: GenericEndpointContext, email: string): Promise<boolean> {
  const invitation = await invitationOf(context);
  return invitation !== null && (await askGateway(() => gateway.ask("may-join", { email, invitation })));
}

/** Frees an address for a new account, if the person has opened an invitation for it and disclaimed its present account. */
export async function freeInvitedAddress(
  accounts: Accounts,
  gateway: GatewayLink,
  context: GenericEndpointContext,
  email: string,
): Promise<void> {
  const invitation = await invitationOf(context);
  if (invitation === null) return;
  const signedInAs = (await getSessionFromCtx(context))?.user.id;
  const disclaimed = await disclaimedAccount(context);
  await askGateway(() => freeAddress(accounts, gateway, { email, invitation, signedInAs, disclaimed }));
}

/** Returns the ID of the account that the person has reported as not theirs; null if there is none. */
export async function disclaimedAccount(context: GenericEndpointContext): Promise<string | null> {
  const { name } = context.context.createAuthCookie(DISCLAIMED_COOKIE);
  return (await context.getSignedCookie(name, context.context.secret)) || null;
}

/** Notes in the browser that an account is not the person's. Without an ID, withdraws that. */
async function noteDisclaimed(context: GenericEndpointContext, userId: string | undefined): Promise<void> {
  const { name, attributes } = context.context.createAuthCookie(DISCLAIMED_COOKIE, { maxAge: INVITATION_S });
  if (userId !== undefined) await context.setSignedCookie(name, userId, context.context.secret, attributes);
  else if (context.getCookie(name)) context.setCookie(name, "", { ...attributes, maxAge: 0 });
}

/**
 * Checks that the sign-in of a session is recent if the endpoint requires it, and that the person used their second factor. Also checks
 * that the person signed in at the gateway if the endpoint requires that.
 *
 * @throws APIError 403
 */
export async function checkSignIn(context: GenericEndpointContext, companies: SsoRegistry): Promise<void> {
  const { path, body } = context;
  if (NEEDS_OWN_SIGN_IN.test(path) && (await signedIn(context)).session.provider) throw ownSignInRequired();
  if (!NEEDS_RECENT_SIGN_IN.has(path)) return;
  const { user, session } = await signedIn(context);
  if (path === "/device/approve") await companies.noteApproval(String(body?.userCode), user.id, session.id, session.provider ?? null);
  const age = Date.now() - authenticatedAt(session);
  if (age <= LIMITS.stepUpTime && (session.mfa || user.twoFactorEnabled !== true)) return;
  throw new APIError("FORBIDDEN", { code: "STEP_UP_REQUIRED", message: "Your last sign-in was too long ago. Sign in again." });
}

/**
 * Checks that the address is confirmed before a passkey or codes are added. Where everybody can sign up, a stranger could otherwise keep
 * the account of an address from its owner.
 *
 * @throws APIError 403
 */
export async function checkAddressConfirmed(context: GenericEndpointContext): Promise<void> {
  if (!ADDS_FACTOR.has(context.path)) return;
  const { user } = await signedIn(context);
  if (user.emailVerified) return;
  throw new APIError("FORBIDDEN", {
    code: "EMAIL_NOT_VERIFIED",
    message: "Your email address is not confirmed. Open the link that was sent to it, and try again.",
  });
}

async function invitationOf(context: GenericEndpointContext): Promise<string | null> {
  const { name } = context.context.createAuthCookie(INVITATION_COOKIE);
  return (await context.getSignedCookie(name, context.context.secret)) || null;
}

/** Asks the gateway. @throws APIError 503 if it does not respond */
export async function askGateway<Answer>(ask: () => Promise<Answer>): Promise<Answer> {
  try {
    return await ask();
  } catch (error) {
    if (!(error instanceof NoResponseError)) throw error;
    throw new APIError("SERVICE_UNAVAILABLE", { code: "UNAVAILABLE", message: "The gateway is busy. Retry later." });
  }
}

/** Returns the caller by their cookie. @throws APIError 401 */
export async function signedIn(context: GenericEndpointContext): Promise<SignedIn> {
  const found = await getSessionFromCtx(context);
  if (!found) throw notSignedIn();
  return found as SignedIn;
}

function toSignedInPerson({ user, session }: SignedIn): SignedInPerson {
  return { userId: user.id, email: user.email, isVerified: user.emailVerified, provider: session.provider ?? null };
}

/** Returns the sessions that a session may see and end: at a single sign-on provider, only others that began there. */
function visibleSessions(sessions: readonly StoredSession[], { provider }: StoredSession): readonly StoredSession[] {
  return provider ? sessions.filter((session) => session.provider === provider) : sessions;
}

export function tokenClaims({ user, session }: SignedIn, tenantId: string, lifetime: number): Record<string, unknown> {
  const iat = Math.floor(Date.now() / 1000);
  return {
    iat,
    exp: iat + lifetime,
    sub: user.id,
    email: user.email,
    tenant_id: tenantId,
    sid: session.id,
    auth_time: Math.floor(authenticatedAt(session) / 1000),
    amr: session.mfa ? ["mfa"] : ["pwd"],
    has_mfa: user.twoFactorEnabled === true,
    ...(session.provider ? { at_company: true } : {}),
  };
}

function toSessionView({ id, createdAt, updatedAt, ipAddress, userAgent }: Session, currentId: string) {
  return { id, createdAt, updatedAt, address: ipAddress ?? "", userAgent: userAgent ?? "", isCurrent: id === currentId };
}

export function notSignedIn(): APIError {
  return new APIError("UNAUTHORIZED", { code: "NOT_SIGNED_IN", message: "You are not signed in." });
}

function ownSignInRequired(): APIError {
  return new APIError("FORBIDDEN", {
    code: "OWN_SIGN_IN_REQUIRED",
    message: "This is not possible after single sign-on. Sign in with a password or a passkey.",
  });
}

function invalidInvitation(): APIError {
  return new APIError("FORBIDDEN", {
    code: "INVITATION_INVALID",
    message: "The invitation is not valid any more, or is for another address. Ask for a new one.",
  });
}
