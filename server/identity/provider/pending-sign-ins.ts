import { parseCookies } from "better-auth/cookies";

/** Maximum number of sign-ins that a browser can have begun. A further one replaces the oldest. */
const MAX_PENDING_SIGN_INS = 8;
/** Time for which the library stores the state of a sign-in, in seconds. Its own cookie expires after half of it. */
const STATE_S = 600;
const PENDING_SEPARATOR = "|";

type Handler = (request: Request) => Promise<Response>;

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
