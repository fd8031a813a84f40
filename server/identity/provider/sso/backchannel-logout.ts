import { setTimeout as delay } from "node:timers/promises";
import { createRemoteJWKSet, customFetch, errors, type JWTPayload, jwtVerify } from "jose";
import { isRecord } from "../../../core/util/objects.ts";
import { AUTH_PATH, LOGOUT_PATH, type SsoProvider } from "../protocol.ts";
import { type Accounts, statement } from "../store/account-store.ts";
import type { SsoRegistry } from "./sso-registry.ts";

const EVENT = "http://schemas.openid.net/event/backchannel-logout";
/** Maximum age of a logout token, and tolerated difference of clocks, in seconds. Their IDs are kept for longer. */
const MAX_AGE_S = 600;
const CLOCK_TOLERANCE_S = 60;
/** Minimum time between two requests for the keys of a provider, in ms. */
const KEYS_COOLDOWN_MS = 1000;

/** Subject of a logout token: a person, a session at the provider, or both. */
interface Logout {
  readonly jti: string;
  readonly sub: string | undefined;
  readonly sid: string | undefined;
}

/** Ends sessions when their provider reports a logout (OpenID Connect Back-Channel Logout 1.0). */
export class BackchannelLogout {
  readonly #accounts: Accounts;
  readonly #companies: Pick<SsoRegistry, "current">;
  readonly #fetch: typeof fetch;
  /** Key sets by the IDs of providers, with their URLs. */
  readonly #keys = new Map<string, { readonly url: string; readonly set: ReturnType<typeof createRemoteJWKSet> }>();

  /** @param providerFetch reaches only the addresses that providers may have */
  constructor(accounts: Accounts, companies: Pick<SsoRegistry, "current">, providerFetch: typeof fetch) {
    this.#fetch = providerFetch;
    this.#accounts = accounts;
    this.#companies = companies;
  }

  /** Answers a request. Returns null if it is not a logout. */
  async handle(request: Request): Promise<Response | null> {
    const [, id] = new URL(request.url).pathname.split(`${AUTH_PATH}${LOGOUT_PATH}/`);
    if (id === undefined) return null;
    const provider = await this.#companies.current(id);
    const token = new URLSearchParams(await request.text()).get("logout_token") ?? "";
    const logout = provider === undefined ? "There is no such provider." : await this.#verify(provider, token);
    const headers = { "cache-control": "no-store" };
    if (typeof logout === "string") return Response.json({ error: "invalid_request", error_description: logout }, { status: 400, headers });
    await this.#end(id, logout);
    return new Response(null, { status: 200, headers });
  }

  /** Returns the content of a token, or why it is not valid. */
  async #verify(provider: SsoProvider, token: string): Promise<Logout | string> {
    const expected = { issuer: provider.issuer, audience: provider.clientId, maxTokenAge: MAX_AGE_S, clockTolerance: CLOCK_TOLERANCE_S };
    try {
      const keys = this.#keysOf(provider);
      const isCached = keys.coolingDown;
      const { payload } = await jwtVerify(token, keys, expected).catch(async (error: unknown) => {
        if (!(isCached && error instanceof errors.JWKSNoMatchingKey)) throw error;
        // The key may be new, and providers do not retry a logout. Timers can fire slightly early.
        await delay(KEYS_COOLDOWN_MS + 10);
        return jwtVerify(token, keys, expected);
      });
      return logoutOf(payload) ?? "The token is no logout token.";
    } catch (error) {
      return error instanceof errors.JOSEError ? `The logout token is not valid (${error.code}).` : "The provider's keys cannot be read.";
    }
  }

  #keysOf({ id, endpoints: { keys: url } }: SsoProvider): ReturnType<typeof createRemoteJWKSet> {
    const known = this.#keys.get(id);
    if (known?.url === url) return known.set;
    const set = createRemoteJWKSet(new URL(url), { [customFetch]: this.#fetch, cooldownDuration: KEYS_COOLDOWN_MS });
    this.#keys.set(id, { url, set });
    return set;
  }

  /** Sessions whose `sid` is not known end with every logout of their person. A token works once. */
  async #end(provider: string, { jti, sub, sid }: Logout): Promise<void> {
    const people =
      sub === undefined
        ? 'SELECT "userId" FROM session WHERE provider = ? AND "providerSid" = ?'
        : 'SELECT "userId" FROM account WHERE "providerId" = ? AND "accountId" = ?';
    const ofPeople = `DELETE FROM session WHERE provider = ? AND "userId" IN (${people})`;
    const params = [provider, provider, sub ?? sid ?? ""];
    await this.#accounts.transact([
      { sql: "INSERT INTO used_code VALUES (?, ?, ?) ON CONFLICT DO NOTHING", params: [provider, jti, Date.now()], isCondition: true },
      sid === undefined ? statement(ofPeople, ...params) : statement(`${ofPeople} AND coalesce("providerSid", ?) = ?`, ...params, sid, sid),
    ]);
  }
}

/** Reads the claims of a logout token; null if they are those of another token, such as an ID token. */
function logoutOf({ events, nonce, jti, sub, sid }: JWTPayload): Logout | null {
  const isText = (value: unknown): value is string | undefined => value === undefined || (typeof value === "string" && value !== "");
  if (!isRecord(events) || !isRecord(events[EVENT]) || nonce !== undefined || typeof jti !== "string") return null;
  return isText(sub) && isText(sid) && (sub ?? sid) !== undefined ? { jti, sub, sid } : null;
}
