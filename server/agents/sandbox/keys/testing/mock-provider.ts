import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";

export interface ProviderRequest {
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** Starts a provider on loopback that ends with the test. By default, each answer has 1,000 input and 50 output tokens. */
export async function startProvider(answer: (response: ServerResponse, request: ProviderRequest) => unknown = answerMessage) {
  const requests: ProviderRequest[] = [];
  const server = createServer(async (incoming, response) => {
    const request = { url: incoming.url ?? "", headers: incoming.headers, body: await text(incoming) };
    requests.push(request);
    await answer(response, request);
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

export function answerMessage(response: ServerResponse): void {
  response.end(JSON.stringify({ model: "m-1", content: [{ text: "Hello" }], usage: { input_tokens: 1000, output_tokens: 50 } }));
}

/** Encodes server-sent events. */
export function events(...all: unknown[]): string {
  return all.map((event) => `data: ${typeof event === "string" ? event : JSON.stringify(event)}\n\n`).join("");
}
