import type { McpServer } from "@agentclientprotocol/sdk";
import { untilAborted } from "../../../packages/async/timeout.ts";
import type { StreamingFetch } from "../../../packages/network/fetch.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import type { AgentContext, McpTokenProblem } from "../runtime/agent-runtime.ts";

const MAX_REDIRECTS = 3;
const REJECTED: McpTokenProblem = { reason: "It rejects the sign-in. Connect it again.", needsConnection: true };

/** A session has no token that an MCP server accepts. */
export class McpTokenError extends Error {
  override readonly name = "McpTokenError";
  readonly problem: McpTokenProblem;

  constructor(problem: McpTokenProblem) {
    super(problem.reason);
    this.problem = problem;
  }
}

/** The source of a session's access tokens. */
export type TokenContext = Pick<AgentContext, "launchSettings" | "mcpToken">;

/** Whether requests to a server need the token of a member. A server of an editor never gets one, even with the same name. */
export function usesOAuth({ launchSettings }: TokenContext, server: McpServer): server is Extract<McpServer, { type: "http" }> {
  return launchSettings.oauthServers?.includes(server.name) === true && launchSettings.mcpServers?.includes(server) === true;
}

/**
 * Returns the `fetch` for one server. With OAuth, it sends every request to the server's own URL with a current token, repeats it once
 * if that is rejected, and removes the token from the response. The body of a request must not be a stream.
 *
 * @throws McpTokenError from the function
 */
export function authorizedFetch(context: TokenContext, server: McpServer, fetch: StreamingFetch): StreamingFetch {
  const { mcpToken } = context;
  if (mcpToken === undefined || !usesOAuth(context, server)) return fetch;
  const { name, url } = server;
  const send = async (init: RequestInit, rejected?: string): Promise<Response> => {
    const asking = mcpToken({ name, url, rejected });
    const answer = await (init.signal ? untilAborted(asking, init.signal) : asking);
    if (!("token" in answer)) throw new McpTokenError(answer);
    const headers = new Headers(init.headers);
    headers.set("authorization", `Bearer ${answer.token}`);
    const response = await withinOrigin(fetch, new URL(url), { ...init, headers });
    if (response.status !== 401) return withoutToken(response, answer.token);
    await response.body?.cancel();
    if (rejected !== undefined) throw new McpTokenError(REJECTED);
    return send(init, answer.token);
  };
  return (_url, init = {}) => send(init);
}

/** Sends a request, and follows the redirects that keep its method and origin. */
async function withinOrigin(fetch: StreamingFetch, url: URL, init: RequestInit, left = MAX_REDIRECTS): Promise<Response> {
  const response = await fetch(url, init);
  const { status, headers, body } = response;
  if (status < 300 || status >= 400) return response;
  await body?.cancel();
  const next = URL.parse(headers.get("location") ?? "", url.href);
  if (status < 307 || left === 0 || next?.origin !== url.origin) throw new Error("It redirects to another address. Correct its URL.");
  return withinOrigin(fetch, next, init, left - 1);
}

function withoutToken({ status, headers, body }: Response, token: string): Response {
  const secrets = new SecretValues([token]);
  const stream = secrets.stream();
  const removing = new TransformStream<string, string>({
    transform: (text, controller) => controller.enqueue(stream.next(text)),
    flush: (controller) => controller.enqueue(stream.end()),
  });
  const clean = body?.pipeThrough(new TextDecoderStream()).pipeThrough(removing).pipeThrough(new TextEncoderStream());
  return new Response(clean, {
    status,
    headers: [...headers].filter(([name, value]) => name !== "content-length" && !value.includes(token)),
  });
}
