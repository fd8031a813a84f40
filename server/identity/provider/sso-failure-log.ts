import type { BetterAuthPlugin } from "better-auth";
import { createAuthMiddleware, getOAuthState } from "better-auth/api";
import { RateWindow } from "../../../packages/async/rate-window.ts";

/** Anybody can begin a sign-in and let it fail, so the number and the length of lines are limited. */
const FAILURE_LINES = { count: 30, windowMs: 60_000 };
const MAX_FAILURE_LINE_LENGTH = 600;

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
