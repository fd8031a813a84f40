import { decodeJwt } from "jose";
import type { SsoRegistry } from "./sso-registry.ts";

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
