import type { IncomingMessage, RequestListener } from "node:http";
import { buffer } from "node:stream/consumers";
import { isSameSecret } from "../../core/security/tokens.ts";
import { AUTH_PATH, KEYS_PATH, PROXY_KEY_HEADER } from "./protocol.ts";

export interface HttpHandlerOptions {
  readonly publicUrl: string;
  readonly proxyKey: string;
  readonly handle: (request: Request) => Promise<Response>;
  /** Called after each request. The response waits for it. */
  readonly onHandled: () => Promise<void>;
  readonly onError: (error: unknown) => void;
}

/** Returns the listener of the process. It answers nobody but the gateway, except for the public keys. */
export function httpHandler({ publicUrl, proxyKey, handle, onHandled, onError }: HttpHandlerOptions): RequestListener {
  const isGateway = ({ headers }: IncomingMessage) => isSameSecret(String(headers[PROXY_KEY_HEADER] ?? ""), proxyKey);
  const respond: (...arguments_: Parameters<RequestListener>) => Promise<void> = async (request, response) => {
    if (!isGateway(request) && !(request.method === "GET" && request.url === `${AUTH_PATH}${KEYS_PATH}`)) {
      response.writeHead(403).end();
      return;
    }
    const answer = await handle(await toRequest(request, publicUrl)).finally(onHandled);
    if (answer.status === 500) {
      response.writeHead(500, { "content-type": "application/json" }).end(JSON.stringify(FAILED));
      return;
    }
    const body = await withoutSessionToken(answer);
    response.writeHead(answer.status, [...answer.headers].filter(([name]) => name !== "content-length").flat()).end(body);
  };
  return (request, response) => {
    respond(request, response).catch((error: unknown) => {
      onError(error);
      response.destroy();
    });
  };
}

/** Response to a request that has failed for a reason of the process, such as a full disk. The log has the reason. */
const FAILED = { code: "INTERNAL", message: "This is not possible now. Retry later." };

async function toRequest(request: IncomingMessage, publicUrl: string): Promise<Request> {
  const { method = "GET", url = "", headers } = request;
  const hasBody = method !== "GET" && method !== "HEAD";
  return new Request(`${publicUrl}${url}`, {
    method,
    headers: Object.entries(headers).flatMap(([name, value]) => [value ?? []].flat().map((one): [string, string] => [name, one])),
    ...(hasBody ? { body: await buffer(request) } : {}),
  });
}

/** Returns the body. Removes the session's token, which the cookie has: no page may read it. */
async function withoutSessionToken(answer: Response): Promise<string> {
  const text = await answer.text();
  if (!text.includes('"token"')) return text;
  const value = JSON.parse(text) as { token?: unknown; session?: { token?: unknown } };
  delete value.token;
  if (value.session) delete value.session.token;
  return JSON.stringify(value);
}
