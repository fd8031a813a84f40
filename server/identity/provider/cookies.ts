import { parseCookies, setRequestCookie } from "better-auth/cookies";

export type Handler = (request: Request) => Promise<Response>;

/**
 * Keeps a copy of a cookie under a name with the gateway's port, and prefers it. Browsers share cookies between the ports of a host, so
 * another gateway may replace or delete the original.
 *
 * @param handle must include the rate limits, which have to see the same cookies as the library
 */
export function keepingCookiePerPort(name: string, publicUrl: string, handle: Handler): Handler {
  const copy = `${name}_${new URL(publicUrl).port || "default"}`;
  return async (request) => {
    const value = parseCookies(request.headers.get("cookie") ?? "").get(copy);
    if (value) setRequestCookie(request.headers, name, value);
    const response = await handle(request);
    for (const line of response.headers.getSetCookie()) {
      if (line.startsWith(`${name}=`)) response.headers.append("set-cookie", copy + line.slice(name.length));
    }
    return response;
  };
}
