import type { AuthCalls } from "../../../../generated/gateway/custom-routes.ts";
import type { AccountUser, ProblemDetails, SignInError } from "../../../../generated/gateway/types.ts";
import { ROOT } from "../page/root.ts";

/** The gateway rejected a request. The message is for the person. */
export class AuthError extends Error {
  override readonly name = "AuthError";
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

/** Number of tries while the gateway starts. It says how long to wait between them. */
const TRIES = 60;

/** Sends a request to an endpoint below `/auth/`. With a body, it is a POST request. @throws AuthError */
export async function auth<Path extends keyof AuthCalls>(
  path: Path,
  ...request: AuthCalls[Path]["request"]
): Promise<AuthCalls[Path]["response"]> {
  const [body, query]: [object?, Record<string, string>?] = request as [];
  const url = new URL(`auth/${path}`, ROOT);
  url.search = String(new URLSearchParams(query));
  const send = () =>
    fetch(url, {
      ...(body === undefined ? {} : { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) }),
    }).catch(() => {
      throw new AuthError("OFFLINE", "The gateway does not respond. Check your connection, and try again.");
    });
  let response = await send();
  // A new gateway needs some seconds until people can sign in.
  for (let tries = 1; response.status === 503 && tries < TRIES; tries += 1) {
    const seconds = Number(response.headers.get("retry-after")) || 1;
    await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
    response = await send();
  }
  const answer = (await response.json().catch(() => {
    // Every success of the gateway is JSON. The sign-in page of a proxy also has the status 200.
    if (response.ok) throw new AuthError("UNEXPECTED_RESPONSE", "The gateway has not confirmed this. Reload the page, and try again.");
    return {};
  })) as SignInError & Partial<Pick<ProblemDetails, "detail">>;
  if (response.ok) return answer as AuthCalls[Path]["response"];
  // The message refers to a link, and that of the sign-up may have expired.
  if (answer.code === "EMAIL_NOT_VERIFIED") await auth("send-verification-email", { email: (await signedInUser())?.email ?? "" });
  throw new AuthError(answer.code ?? "", answer.message ?? answer.detail ?? answer.error_description ?? "That did not work. Try again.");
}

/** Returns the person whose session the browser has; null if there is none. */
export async function signedInUser(): Promise<AccountUser | null> {
  return (await auth("get-session"))?.user ?? null;
}
