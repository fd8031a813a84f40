import { passkey } from "@better-auth/passkey";
import { sso } from "@better-auth/sso";
import { BASE_ERROR_CODES, betterAuth, type GenericEndpointContext } from "better-auth";
import { APIError, createAuthMiddleware, isAPIError } from "better-auth/api";
import { deviceAuthorization, jwt, twoFactor } from "better-auth/plugins";
import { mayResetByEmail, prepareReset } from "./account-recovery.ts";
import { disownClaim } from "./address-claims.ts";
import { consentEndpoints } from "./applications/consent-endpoints.ts";
import { oauthEndpoints } from "./applications/oauth-endpoints.ts";
import type { IdentityDatabase } from "./database.ts";
import { type Email, emailSender, type SendEmail } from "./email.ts";
import { askGateway, checkAddressConfirmed, checkSignIn, endpoints, freeInvitedAddress, mayJoin } from "./endpoints.ts";
import type { GatewayLink } from "./gateway-link.ts";
import { hasAllowedLength, MAX_PASSWORD_LENGTH, MIN_PASSWORD_LENGTH, WrongPasswords, weaknessOf } from "./passwords.ts";
import { ADDRESS_HEADER, AUDIENCE, AUTH_PATH, type IdentitySettings, KEYS_PATH, TOKEN_LIFETIME_S } from "./protocol.ts";
import type { RefreshTokens } from "./refresh-tokens.ts";
import type { Secret } from "./secrets.ts";
import { ORIGIN_FIELDS, SESSION_S, SessionOrigins } from "./session-origins.ts";
import type { SignInEvents } from "./sign-in-events.ts";
import { signInRecorder } from "./sign-in-events.ts";
import { SocialAccounts } from "./social/social-accounts.ts";
import { socialSignIn } from "./social/social-sign-in.ts";
import { ssoFailureLog } from "./sso/library-adapters.ts";
import { allowUserResolution, noteAccounts, SsoAccounts } from "./sso/sso-accounts.ts";
import { isSsoSignIn, type SsoRegistry } from "./sso/sso-registry.ts";

export interface AuthOptions {
  readonly settings: IdentitySettings;
  readonly secrets: Secret[];
  readonly database: IdentityDatabase;
  readonly refreshTokens: RefreshTokens;
  readonly companies: SsoRegistry;
  readonly events: SignInEvents;
  readonly gateway: GatewayLink;
  /** Reports a failure of the library. */
  readonly onProblem: (level: string, message: string) => void;
}

const DAY_S = 86_400;
/** Messages of the library about requests that it rejects. Anybody could fill the log with them. */
const MISTAKE = /^(Invalid (origin|\w*URL)|Blocked cross-site|Failed to parse state|\w+( \w+)* isn't enabled)/;
/** The only client of the device flow. */
const CLI = "diminuendo-cli";
/** Endpoints of the library by which signed-in people would manage providers. The gateway has them. */
const PROVIDER_MANAGEMENT = ["register", "providers", "get-provider", "update-provider", "delete-provider"].map((name) => `/sso/${name}`);
/** Fields of a request that hold a new password. */
const NEW_PASSWORD: Readonly<Record<string, string>> = {
  "/sign-up/email": "password",
  "/reset-password": "newPassword",
  "/change-password": "newPassword",
};

/** Sets the library up. It knows people and their sessions, and signs tokens. */
export function createAuth({ settings, secrets, database, refreshTokens, companies, events, gateway, onProblem }: AuthOptions) {
  const { publicUrl, smtpUrl, mailFrom, isOpen } = settings;
  const url = new URL(`${publicUrl}${AUTH_PATH}`);
  const send = smtpUrl === null ? null : inBackground(emailSender(smtpUrl, mailFrom), onProblem);
  const origins = new SessionOrigins(database.store, companies);
  const ssoAccounts = new SsoAccounts(database.store, companies, origins, gateway);
  const wrongPasswords = new WrongPasswords(database.store);
  const socialAccounts = new SocialAccounts(database.store);
  const services = (settings.socialClients ?? []).map(({ service }) => service);
  // No browser is trusted to sign in without the second factor.
  const codes = twoFactor({ issuer: "Diminuendo", trustDeviceMaxAge: 0 });
  const tokens = { issuer: url.href, audience: AUDIENCE, expirationTime: `${TOKEN_LIFETIME_S}s` };
  const signing = {
    disableSettingJwtHeader: true,
    jwks: { jwksPath: KEYS_PATH, rotationInterval: 30 * DAY_S, gracePeriod: DAY_S },
    jwt: tokens,
  };
  /** Prepares the account for which a request sets an acceptable password. */
  const prepareAccount = async (context: GenericEndpointContext, email: string): Promise<void> => {
    const { path, body, query } = context;
    const { store } = database;
    if (path === "/sign-up/email" && typeof body.name === "string" && typeof body.password === "string") {
      await freeInvitedAddress(store, gateway, context, email);
    }
    if (path !== "/reset-password") return;
    const disown = (userId: string) => askGateway(() => disownClaim(store, gateway, userId));
    if (!(await prepareReset(store, String(body.token || query?.["token"]), Date.now(), disown)))
      throw new APIError("BAD_REQUEST", INVALID_TOKEN);
  };
  return betterAuth({
    appName: "Diminuendo",
    baseURL: url.href,
    // Other paths must not accept requests of pages of a provider.
    trustedOrigins: async (request) => {
      return [url.origin, ...(request !== undefined && isSsoSignIn(request) ? companies.trustedOrigins() : [])];
    },
    secrets,
    // Its transactions would stay open while a password is hashed or the gateway is asked. Statements of other requests would be part
    // of them, and be undone with them.
    database: { ...database.store.library, transaction: false },
    telemetry: { enabled: false },
    logger: {
      level: "error",
      log: (level, message, ...causes) => {
        if (!MISTAKE.test(message))
          onProblem(level, [message, ...causes.map((cause) => (cause instanceof Error ? cause.message : ""))].join(" "));
      },
    },
    onAPIError: {
      errorURL: `${publicUrl}/sign-in`,
      // Mistakes of clients belong in their responses, not in the log.
      onError: (error) => {
        if (!isAPIError(error) || error.statusCode >= 500) onProblem("error", String((error as Error).stack));
      },
    },
    disabledPaths: [
      "/token",
      "/two-factor/send-otp",
      "/two-factor/verify-otp",
      "/list-sessions",
      "/revoke-session",
      ...PROVIDER_MANAGEMENT,
    ],
    advanced: {
      cookiePrefix: "diminuendo",
      useSecureCookies: url.protocol === "https:",
      defaultCookieAttributes: { path: url.pathname, httpOnly: true, sameSite: "lax" },
      ipAddress: { ipAddressHeaders: [ADDRESS_HEADER] },
    },
    // It counts by address only. See `RateLimits`.
    rateLimit: { enabled: false },
    session: { expiresIn: SESSION_S, updateAge: DAY_S, additionalFields: ORIGIN_FIELDS },
    user: {
      validateUserInfo: async ({ user, source }, context) => {
        // `SsoAccounts` has admitted the person.
        if (source.sso !== undefined) return undefined;
        return isOpen || (await mayJoin(gateway, context, String(user.email))) ? undefined : UNINVITED;
      },
    },
    emailAndPassword: {
      enabled: true,
      minPasswordLength: MIN_PASSWORD_LENGTH,
      maxPasswordLength: MAX_PASSWORD_LENGTH,
      revokeSessionsOnPasswordReset: true,
      ...(send === null
        ? {}
        : {
            sendResetPassword: async ({ user, token }) =>
              send({
                to: user.email,
                subject: "Reset your password",
                text: (await mayResetByEmail(database.store, user.id))
                  ? `To choose a new password, open this link within an hour:\n\n${publicUrl}/reset-password#${token}\n\nTwo-factor authentication stays as it is. Passkeys and API keys stay if your address was confirmed before. If you did not ask for it, ignore this message.\n`
                  : `Your account uses single sign-on or another service, and cannot get a password by email. Sign in here:\n\n${publicUrl}/sign-in\n\nIf that is not possible, ask an operator of the gateway. If you did not ask for a password, ignore this message.\n`,
              }),
          }),
    },
    ...(send === null
      ? {}
      : {
          emailVerification: {
            sendOnSignUp: true,
            // Email scanners open links, so a link must not sign anybody in.
            autoSignInAfterVerification: false,
            afterEmailVerification: async ({ id: userId, email }) => {
              // The person's next access token reports it, too.
              await gateway.ask("confirmed", { userId, email }).catch((error: Error) => onProblem("warn", error.message));
            },
            sendVerificationEmail: async ({ user, token }) =>
              send({
                to: user.email,
                subject: "Confirm your email address",
                text: `To confirm your address, open this link within an hour:\n\n${publicUrl}/verify-email#${token}\n\nIf you have not created an account, ignore this message. Otherwise somebody else could use your address.\n`,
              }),
          },
        }),
    // Nobody uses the tokens of a single sign-on provider after the sign-in, and only `SsoAccounts` links accounts.
    account: { updateAccountOnSignIn: false, accountLinking: { enabled: false } },
    databaseHooks: {
      session: {
        create: {
          before: async (session, context) => {
            const path = context?.path ?? "";
            const { code } = (context?.body ?? {}) as { code?: unknown };
            // A session that approves a device has the second factor of its person, if there is one.
            const isApproved = path === "/device/token" && (await database.hasSecondFactor(session.userId));
            // The library accepts a code as often as it is sent.
            if (path === "/two-factor/verify-totp" && !(await database.useCode(session.userId, String(code), Date.now()))) {
              throw new APIError("UNAUTHORIZED", { code: "CODE_USED", message: "The code was used already. Wait for the next one." });
            }
            const origin = await origins.of(context);
            return { data: { ...session, ...origin, mfa: origin.mfa || isApproved } };
          },
        },
      },
    },
    hooks: {
      before: createAuthMiddleware(async (context) => {
        const { path, body } = context;
        await checkSignIn(context, companies);
        if (isOpen) await checkAddressConfirmed(context);
        // The library reports success even if it cannot delete the session.
        if (path === "/sign-out") await database.endSession("token", await sessionTokenOf(context));
        const email = String(body?.email ?? "").toLowerCase();
        if (path === "/sign-up/email" && !isOpen && !(await mayJoin(gateway, context, email))) throw new APIError("FORBIDDEN", UNINVITED);
        if (path === "/sign-in/email" && (await wrongPasswords.isRepeated(context.request, email, body?.password))) {
          throw APIError.from("UNAUTHORIZED", BASE_ERROR_CODES.INVALID_EMAIL_OR_PASSWORD);
        }
        if (path === "/sign-in/email" && !(await database.beginSignIn(email, Date.now()))) {
          throw new APIError("TOO_MANY_REQUESTS", LOCKED);
        }
        const field = NEW_PASSWORD[path];
        const weakness = field === undefined ? null : await weaknessOf(String(body?.[field] ?? ""), email);
        if (weakness !== null) throw new APIError("BAD_REQUEST", { code: "PASSWORD_WEAK", message: weakness });
        if (field !== undefined && hasAllowedLength(String(body?.[field] ?? ""))) await prepareAccount(context, email);
        if (path === "/sign-in/sso") {
          await noteAccounts(context);
          return { context: { body: await origins.askProvider(context) } };
        }
        // Somebody else may know the old password.
        return path === "/change-password" ? { context: { body: { ...body, revokeOtherSessions: true } } } : undefined;
      }),
      after: createAuthMiddleware(async (context) => {
        const { path, body } = context;
        const { returned, newSession } = context.context;
        const isWrong = isAPIError(returned) && returned.status === "UNAUTHORIZED";
        if (isWrong && returned.body?.code === BASE_ERROR_CODES.INVALID_EMAIL_OR_PASSWORD.code) wrongPasswords.add(context.request);
        if (path === "/sign-in/email" && !isWrong) await database.forgive(String(body?.email ?? "").toLowerCase());
        if (path === "/sign-in/email" && !isAPIError(returned)) await database.acceptAddress(String(body?.email).toLowerCase());
        // The session's own token would be a password for everything. The client gets one that is renewed with each use.
        if (path === "/device/token" && newSession) {
          return context.json({ token_type: "refresh_token", refresh_token: await refreshTokens.create(newSession.session.id) });
        }
        return undefined;
      }),
    },
    plugins: [
      jwt(signing),
      codes,
      socialSignIn({ settings, accounts: socialAccounts, store: database.store, gateway, codes, onProblem }),
      passkey({ rpID: url.hostname, rpName: "Diminuendo", origin: url.origin, authenticatorSelection: { userVerification: "required" } }),
      deviceAuthorization({ verificationUri: `${publicUrl}/device`, validateClient: (id) => id === CLI }),
      allowUserResolution,
      sso({
        defaultSSO: companies.forLibrary,
        domainVerification: { enabled: true },
        resolveUser: (input) => ssoAccounts.resolve(input),
      }),
      ssoFailureLog((message) => onProblem("warn", message)),
      endpoints({ gateway, services, socialAccounts, database, refreshTokens, companies, signing }),
      consentEndpoints({ settings, gateway, database, events }),
      oauthEndpoints({ settings, gateway, database, signing }),
      // Behind the second factor, which withdraws sessions.
      signInRecorder(events),
    ],
  });
}

/** Returns the token in the session's cookie; empty if there is none. */
async function sessionTokenOf({ context, getSignedCookie }: GenericEndpointContext): Promise<string> {
  return (await getSignedCookie(context.authCookies.sessionToken.name, context.secret)) || "";
}

/** Sends email without waiting for its delivery: the time of a response must not reveal who has an account. */
function inBackground(send: SendEmail, onProblem: AuthOptions["onProblem"]): (email: Email) => void {
  return (email) => {
    send(email).catch((error: Error) => onProblem("error", `An email could not be sent: ${error.message}`));
  };
}

const UNINVITED = {
  error: "UNINVITED",
  code: "UNINVITED",
  message: "You need a valid invitation for this address. Use the invited address, or ask for a new invitation.",
};
const INVALID_TOKEN = { code: "INVALID_TOKEN", message: "The link was used or has expired. Ask for a new one." };
const LOCKED = {
  code: "ACCOUNT_LOCKED",
  message: "Too many attempts with a wrong password. Reset your password, sign in with a passkey, or try again in an hour.",
};
