import type { GenericEndpointContext } from "better-auth";
import { getOAuthState, getSessionFromCtx } from "better-auth/api";
import type { SignInMethod } from "../../../generated/gateway/types.ts";
import type { ReportedSignIn } from "./sso/sso-claims.ts";
import type { SsoRegistry } from "./sso/sso-registry.ts";
import type { Accounts } from "./store/account-store.ts";

/** Origin of a session. Stored with it. */
export interface SessionOrigin {
  /** Null in sessions of earlier versions. */
  readonly method: SignInMethod | null;
  /** Whether the person used a second factor, here or at their provider. */
  readonly mfa: boolean;
  /** Single sign-on provider; null if there was none. */
  readonly provider: string | null;
  /** Session at that provider. */
  readonly providerSid: string | null;
  /** Groups at that provider as a JSON array; null if it reports none. */
  readonly providerGroups: string | null;
  /** Time at which the person proved who they are to that provider, or for the session that approved a device; null if unknown. */
  readonly authTime: Date | null;
}

/** Columns of `SessionOrigin`, for the library. */
export const ORIGIN_FIELDS = {
  method: { type: "string", required: false, input: false },
  mfa: { type: "boolean", defaultValue: false, required: false, input: false },
  provider: { type: "string", required: false, input: false },
  providerSid: { type: "string", required: false, input: false },
  providerGroups: { type: "string", required: false, input: false },
  authTime: { type: "date", required: false, input: false },
} as const;

/** Lifetime of a session, in seconds. Use extends that of a browser or an application, but not that of a command line. */
export const SESSION_S = 30 * 86_400;
/** Age that a sign-in at the provider may have if a person confirms who they are, in seconds. Some providers mishandle 0. */
const CONFIRMING_S = 60;
/** Endpoints that take a code after the first factor. */
export const CODE_PATHS = new Set(["/two-factor/verify-totp", "/two-factor/verify-backup-code"]);

/** Endpoint to which GitHub, Google and Microsoft send people back. */
export const SOCIAL_CALLBACK = "/callback/:id";
/** Cookie with the service at which a person has signed in, while they are asked for a code. */
export const FIRST_FACTOR_COOKIE = "first_factor";

/** Endpoint that creates the session of an application, and the method of that session. */
export const CONSENT_PATH = "/applications/allow";
export const APPLICATION_METHOD = "application";

const BY_PASSWORD: SessionOrigin = {
  method: "password",
  mfa: false,
  provider: null,
  providerSid: null,
  providerGroups: null,
  authTime: null,
};

/** Returns when the person of a session last proved who they are, in Unix milliseconds; 0 if their provider does not report it. */
export function authenticatedAt({ createdAt, method, authTime }: Partial<SessionOrigin> & { readonly createdAt: Date }): number {
  const began = new Date(createdAt).getTime();
  return method === "sso" ? Math.min(began, new Date(authTime ?? 0).getTime()) : began;
}

/** Returns the time from which a maximum age counts, in Unix milliseconds. */
export function signedInAt({
  createdAt,
  authTime,
}: {
  readonly createdAt: Date | string;
  readonly authTime?: Date | string | null;
}): number {
  return Math.min(new Date(createdAt).getTime(), new Date(authTime ?? createdAt).getTime());
}

/** Finds out how each new session begins. */
export class SessionOrigins {
  readonly #accounts: Accounts;
  readonly #companies: Pick<SsoRegistry, "providerOfDevice" | "all">;
  /** By the library's state of the request that completes the sign-in. */
  readonly #reported = new WeakMap<object, ReportedSignIn>();

  constructor(accounts: Accounts, companies: Pick<SsoRegistry, "providerOfDevice" | "all">) {
    this.#accounts = accounts;
    this.#companies = companies;
  }

  /**
   * Returns the body of a request that begins a single sign-on, with `max_age`: only then does a provider have to report `auth_time`. A
   * browser that has a session signs in again because an action requires a recent sign-in.
   */
  async askProvider(context: GenericEndpointContext): Promise<object> {
    const maxAge = (await getSessionFromCtx(context)) ? CONFIRMING_S : this.#maxAgeS(context.body ?? {});
    return { ...context.body, additionalParams: { ...context.body?.additionalParams, max_age: String(maxAge) } };
  }

  /** Returns the maximum age of sign-ins at the provider that a request chooses, in seconds. */
  #maxAgeS({ providerId, email = "", domain }: Readonly<Record<string, unknown>>): number {
    const wanted = String(domain ?? String(email).split("@")[1]).toLowerCase();
    const chosen = this.#companies.all.filter(({ id, domains }) => (providerId ? id === providerId : domains.includes(wanted)));
    return Math.min(SESSION_S, ...chosen.map(({ maxAgeMs }) => maxAgeMs / 1000));
  }

  /** Notes what the provider reports about the single sign-on that this request completes. */
  async noteReport(report: ReportedSignIn): Promise<void> {
    const state = await getOAuthState();
    if (state !== null) this.#reported.set(state, report);
  }

  /** Returns the origin of the session that a request creates. */
  async of(context: GenericEndpointContext | null): Promise<SessionOrigin> {
    if (context === null) return BY_PASSWORD;
    const { path = "", params, body } = context;
    if (path.startsWith("/sso/callback/")) return this.#atProvider(String(params?.["providerId"]));
    if (path === SOCIAL_CALLBACK) return { ...BY_PASSWORD, method: String(params?.["id"]) };
    if (path === "/device/token") return this.#ofDevice(context, String(body?.device_code));
    if (path === CONSENT_PATH) return ofApplication(context);
    if (path === "/passkey/verify-authentication") return { ...BY_PASSWORD, method: "passkey", mfa: true };
    // A session may replace another one, as after codes were turned on.
    const replaced = context.context.session?.session as Partial<SessionOrigin> | undefined;
    const mfa = CODE_PATHS.has(path);
    if (replaced?.provider) return { ...originOf(replaced), mfa };
    const { createAuthCookie, secret } = context.context;
    const service = mfa && !replaced && (await context.getSignedCookie(createAuthCookie(FIRST_FACTOR_COOKIE).name, secret));
    return { ...BY_PASSWORD, method: service || "password", mfa };
  }

  async #atProvider(provider: string): Promise<SessionOrigin> {
    const report = this.#reported.get((await getOAuthState()) ?? {});
    if (report === undefined) throw new Error("A single sign-on has no verified claims.");
    const { sid, groups, authTime, hasSecondFactor } = report;
    return {
      method: "sso",
      mfa: hasSecondFactor,
      provider,
      providerSid: sid,
      providerGroups: groups === null ? null : JSON.stringify(groups),
      authTime: authTime === null ? null : new Date(authTime),
    };
  }

  /** A device continues the sign-in of the session that has approved it. */
  async #ofDevice({ context }: GenericEndpointContext, deviceCode: string): Promise<SessionOrigin> {
    const sql = "SELECT session_id AS id FROM device_approver WHERE device_code = ?";
    const [approver] = await this.#accounts.query<{ id: string }>(sql, deviceCode);
    const where = [{ field: "id", value: approver?.id ?? "" }];
    const session = await context.adapter.findOne<Partial<SessionOrigin> & { createdAt: Date }>({ model: "session", where });
    const authTime = session && new Date(signedInAt(session));
    return { ...originOf(session ?? {}), authTime, method: "device", provider: await this.#companies.providerOfDevice(deviceCode) };
  }
}

/** An application continues the sign-in of the session that allows it. */
function ofApplication({ context }: GenericEndpointContext): SessionOrigin {
  const session: (Partial<SessionOrigin> & { createdAt: Date }) | undefined = context.session?.session;
  if (session === undefined) throw new Error("Nobody has allowed the application.");
  return { ...originOf(session), authTime: new Date(signedInAt(session)), method: APPLICATION_METHOD };
}

function originOf(session: Partial<SessionOrigin>): SessionOrigin {
  const { method = null, mfa, provider = null, providerSid = null, providerGroups = null, authTime = null } = session;
  return { method, mfa: mfa === true, provider, providerSid, providerGroups, authTime };
}
