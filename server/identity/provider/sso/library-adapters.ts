import type { BetterAuthPlugin } from "better-auth";
import { createAuthMiddleware, getOAuthState } from "better-auth/api";
import { parseCookies } from "better-auth/cookies";
import { decodeJwt } from "jose";
import { RateWindow } from "../../../../packages/async/rate-window.ts";
import type { Handler } from "../cookies.ts";
import type { SsoRegistry } from "./sso-registry.ts";

/** Maximum number of sign-ins that a browser can have begun. A further one replaces the oldest. */
const MAX_PENDING_SIGN_INS = 8;
/** Time for which the library stores the state of a sign-in, in seconds. Its own cookie expires after half of it. */
const STATE_S = 600;
const PENDING_SEPARATOR = "|";

/** Anybody can begin a sign-in and let it fail, so the number and the length of lines are limited. */
const FAILURE_LINES = { count: 30, windowMs: 60_000 };
const MAX_FAILURE_LINE_LENGTH = 600;

/**
 * Lets a browser sign in at providers in several tabs. The library binds a sign-in to its browser by a signed cookie, which the next
 * sign-in overwrites. A second cookie keeps the last values, and the library gets the one that a callback needs, and verifies it.
 *
 * @param stateCookie name of the library's cookie
 */
export function keepingPendingSignIns(stateCookie: string, handle: Handler): Handler {
  const pendingCookie = `${stateCookie}_pending`;
  return async (request) => {
    const header = request.headers.get("cookie") ?? "";
    const pending = parseCookies(header).get(pendingCookie)?.split(PENDING_SEPARATOR).map(encodeURIComponent) ?? [];
    const state = new URL(request.url).searchParams.get("state");
    const signed = state === null ? undefined : pending.find((value) => value.startsWith(`${state}.`));
    if (signed !== undefined) {
      const others = header.split(/;\s*/).filter((pair) => !pair.startsWith(`${stateCookie}=`));
      request.headers.set("cookie", [...others, `${stateCookie}=${signed}`].join("; "));
    }
    const response = await handle(request);
    const cookie = response.headers.getSetCookie().find((line) => line.startsWith(`${stateCookie}=`)) ?? "";
    const [begun, ...attributes] = cookie.slice(stateCookie.length + 1).split("; ");
    if (begun) {
      const values = [...pending, begun].slice(-MAX_PENDING_SIGN_INS).join(PENDING_SEPARATOR);
      const kept = attributes.filter((attribute) => !attribute.startsWith("Max-Age="));
      response.headers.append("set-cookie", [`${pendingCookie}=${values}`, `Max-Age=${STATE_S}`, ...kept].join("; "));
    }
    return response;
  };
}

/**
 * Returns a `fetch` that gives the library the responses of UserInfo endpoints as JSON, which is all that it reads, and their failures
 * with a reason.
 *
 * A signed response is trusted like an unsigned one: it comes directly from the provider, and must have the `sub` of the verified ID token.
 */
export function readingUserInfo(companies: Pick<SsoRegistry, "all">, send: typeof fetch): typeof fetch {
  return async (input, init) => {
    const { href } = new URL(input instanceof Request ? input.url : input);
    // A tenant can name any URL as its endpoint, also that of another provider's tokens or keys.
    const hasToken = new Headers(init?.headers).get("authorization")?.startsWith("Bearer ");
    if (!hasToken || !companies.all.some(({ endpoints }) => URL.parse(endpoints.userInfo ?? "")?.href === href)) return send(input, init);
    try {
      const response = await send(input, init);
      if (!response.ok) return userInfoFailure(response.status, `responds with the status ${response.status}.`);
      const isSigned = /^application\/jwt\b/i.test(response.headers.get("content-type") ?? "");
      return isSigned ? Response.json(decodeJwt(await response.text())) : response;
    } catch {
      return userInfoFailure(502, "cannot be reached, or its response is encrypted or malformed.");
    }
  };
}

function userInfoFailure(status: number, reason: string): Response {
  return Response.json({ message: `The UserInfo endpoint ${reason}` }, { status });
}

/** Logs why a single sign-on has failed, such as an expired client secret. The library reports that only to the browser. */
export function ssoFailureLog(warn: (message: string) => void): BetterAuthPlugin {
  const lines = new RateWindow(FAILURE_LINES);
  const handler = createAuthMiddleware(async ({ context, params }) => {
    // Without a state, no sign-in of this browser was in progress.
    if (context.newSession || (await getOAuthState()) === null) return;
    const query = URL.parse(context.responseHeaders?.get("location") ?? "", context.baseURL)?.searchParams;
    if (!query?.has("error") || lines.count() > 0) return;
    const reason = [query.get("error"), query.get("error_description")].filter(Boolean).join(": ");
    const line = `Single sign-on at ${params?.["providerId"]} failed: ${reason}`;
    warn(line.length > MAX_FAILURE_LINE_LENGTH ? `${line.slice(0, MAX_FAILURE_LINE_LENGTH)}…` : line);
  });
  return { id: "sso-failure-log", hooks: { after: [{ matcher: ({ path = "" }) => path.startsWith("/sso/callback/"), handler }] } };
}
