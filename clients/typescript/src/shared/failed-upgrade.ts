import { GatewayError } from "./errors.ts";
import { discard, foreignResponse, isProblem, isTemporaryStatus, PROBLEM_TYPE } from "./foreign-response.ts";
import type { Disconnect } from "./reconnect.ts";
import { unsentOf } from "./unsent.ts";

/** Time limit for finding the reason, in ms. */
const ASKING_MS = 3000;

/**
 * Finds out why a WebSocket could not be opened. The standard WebSocket hides the response to its upgrade, so this sends plain requests,
 * without a token. Never rejects.
 *
 * @param url URL of the WebSocket
 * @returns null if they show nothing
 */
export async function explainFailedUpgrade(url: string): Promise<Disconnect | null> {
  const target = url.replace(/^ws/, "http");
  const signal = AbortSignal.timeout(ASKING_MS);
  try {
    const response = await fetch(target, { redirect: "manual", signal });
    if ((await problemCodeOf(response)) === null) {
      const error = foreignResponse(response, target);
      return { error, reconnect: "soon", retryAfterMs: error.retryAfterMs ?? 0, isMisdirected: !isTemporaryStatus(error.status) };
    }
    // A gateway has answered. It rejects a plain request for a WebSocket also at the right path.
    if ((await problemCodeOf(await fetch(new URL("health", target), { redirect: "manual", signal }))) === "NOT_FOUND") {
      const message = `There is no WebSocket endpoint at ${new URL(url).pathname}. Check the path in the URL of the gateway.`;
      return { error: new GatewayError({ code: "NOT_FOUND", message }), reconnect: "never", retryAfterMs: 0 };
    }
    const error = new Error("The gateway answers requests, but the WebSocket was not opened. Check that proxies pass on upgrades.");
    return { error, reconnect: "soon", retryAfterMs: 0 };
  } catch (cause) {
    const unsent = unsentOf(cause);
    return (
      unsent && { error: new Error(`The gateway cannot be reached. ${unsent.explanation}`, { cause }), reconnect: "soon", retryAfterMs: 0 }
    );
  }
}

/** Returns the code of the gateway's error in a response; null for any other response. */
async function problemCodeOf(response: Response): Promise<string | null> {
  const isJson = response.headers.get("content-type")?.startsWith(PROBLEM_TYPE) === true;
  const body: unknown = isJson ? await response.json() : await discard(response);
  return isProblem(body) ? body.code : null;
}
