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
export async function auth<Answer>(path: string, body?: object): Promise<Answer> {
  const send = () =>
    fetch(new URL(`auth/${path}`, ROOT), {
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
  })) as Partial<Record<"code" | "message" | "detail" | "error_description", string>>;
  if (response.ok) return answer as Answer;
  // The message refers to a link, and that of the sign-up may have expired.
  if (answer.code === "EMAIL_NOT_VERIFIED") await auth("send-verification-email", { email: (await signedInUser())?.email });
  throw new AuthError(answer.code ?? "", answer.message ?? answer.detail ?? answer.error_description ?? "That did not work. Try again.");
}

export interface User {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly emailVerified?: boolean;
  readonly twoFactorEnabled?: boolean;
}

interface SignIn {
  readonly user: User;
  /** `provider` is set after single sign-on. */
  readonly session: { readonly provider?: string | null };
}

/** Returns the session that the browser has, and its person; null if there is none. */
export function currentSignIn(): Promise<SignIn | null> {
  return auth<SignIn | null>("get-session");
}

/** Returns the person whose session the browser has; null if there is none. */
export async function signedInUser(): Promise<User | null> {
  return (await currentSignIn())?.user ?? null;
}
