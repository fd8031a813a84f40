import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";

/** The only key that the mocks accept. */
export const MOCK_KEY = "key-3d81b7c5";

/** An answer of a reasoning model, the same for all protocols. */
export interface MockAnswer {
  readonly thought: string;
  readonly text?: string;
  readonly calls?: readonly { readonly name: string; readonly input: object }[];
}

/** A request that a mock has received. */
export interface MockRequest {
  /** With the query. */
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  // biome-ignore lint/suspicious/noExplicitAny: tests read the fields of several protocols.
  readonly body: any;
}

/** A response that is not a stream. */
export interface MockResponse {
  readonly status: number;
  readonly body: object;
}

/** The API of a provider, with its published rules. */
export interface MockApi {
  /** Returns the response to a request that the model does not receive, for example because it breaks a rule. */
  intercept(request: MockRequest): MockResponse | undefined;
  /** Returns the events of an answer, which has 1,000 input tokens, 600 of them cached, and 50 output tokens. */
  write(answer: MockAnswer, request: MockRequest, id: number): object[];
}

/** Returns an error in the form that OpenAI, Azure and Google have in common. */
export function rejection(status: number, message: string): MockResponse {
  return { status, body: { error: { code: status, message, status: "INVALID_ARGUMENT", type: "invalid_request_error" } } };
}

/**
 * Starts a provider on a free port of this machine, for the duration of the test.
 *
 * @param answers the first answers of the model; all later ones are "Done."
 * @returns its address without a path, and the requests that the model has received or the provider has rejected
 */
export async function startProvider(api: MockApi, answers: readonly MockAnswer[] = []) {
  const accepted: MockRequest[] = [];
  const rejected: MockResponse[] = [];
  const server = createServer(async (incoming, response) => {
    const request = { path: incoming.url ?? "", headers: incoming.headers, body: JSON.parse((await text(incoming)) || "null") };
    const own = api.intercept(request);
    if (own !== undefined) {
      if (own.status >= 400) rejected.push(own);
      response.writeHead(own.status, { "content-type": "application/json" }).end(JSON.stringify(own.body));
      return;
    }
    const answer = answers[accepted.length] ?? { thought: "That is all.", text: "Done." };
    const events = api.write(answer, request, accepted.push(request));
    response.writeHead(200, { "content-type": "text/event-stream" });
    response.end(events.map((event) => `data: ${JSON.stringify(event)}\n\n`).join(""));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, accepted, rejected };
}
