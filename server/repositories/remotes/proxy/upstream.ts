import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import type { OpenRequest } from "../../../../packages/network/fetch.ts";
import type { GitRequest } from "./git-request.ts";

/** A request to the server of a repository. */
export interface UpstreamRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: AsyncIterable<Buffer> | Iterable<Buffer>;
}

const REQUEST_HEADERS = ["accept", "accept-encoding", "content-type", "content-encoding", "content-length", "git-protocol", "user-agent"];
const RESPONSE_HEADERS = ["cache-control", "content-type", "content-encoding", "content-length"];
/** Time without data after which a request fails, in ms. */
const SILENCE_MS = 120_000;
/** Size from which the rest of a response is only passed on. */
const MAX_OBSERVED_BYTES = 2 * 1024 * 1024;

/** Returns the method, the body and the harmless headers of a request at the proxy. */
export function passedOn({ request }: GitRequest): Omit<UpstreamRequest, "url"> {
  return { method: request.method ?? "GET", headers: picked(request, REQUEST_HEADERS), body: request };
}

/** Sends a request, and resolves when its response begins. It ends together with the proxy's response. */
export async function send(open: OpenRequest, { url, body, ...options }: UpstreamRequest, response: ServerResponse) {
  const outgoing = await open(url, { ...options, timeout: SILENCE_MS });
  outgoing.on("timeout", () => outgoing.destroy(new Error("It has not answered in time.")));
  response.on("close", () => outgoing.destroy());
  const answered = once(outgoing, "response") as Promise<[IncomingMessage]>;
  // The server may respond before it has read the whole request, for example to reject it.
  pipeline(body, outgoing).catch((error: Error) => outgoing.destroy(error));
  const [answer] = await answered;
  return answer;
}

/** Sends the response of a server to git. */
export async function relay(answer: IncomingMessage, response: ServerResponse): Promise<void> {
  response.writeHead(answer.statusCode ?? 502, picked(answer, RESPONSE_HEADERS));
  await pipeline(answer, response);
}

/** Like `relay`, but lets a function see the start of the body before git can finish. */
export async function relayObserved(answer: IncomingMessage, response: ServerResponse, observe: (body: Buffer) => Promise<void>) {
  const { "content-length": _, ...headers } = picked(answer, RESPONSE_HEADERS);
  response.writeHead(answer.statusCode ?? 502, headers);
  const kept: Buffer[] = [];
  let bytes = 0;
  async function* observed(): AsyncGenerator<Buffer> {
    for await (const chunk of answer as AsyncIterable<Buffer>) {
      if (bytes < MAX_OBSERVED_BYTES) kept.push(chunk);
      bytes += chunk.length;
      yield chunk;
    }
    await observe(Buffer.concat(kept));
  }
  await pipeline(observed(), response);
}

export function isRedirect({ statusCode = 0 }: IncomingMessage): boolean {
  return statusCode >= 300 && statusCode < 400;
}

function picked({ headers }: IncomingMessage, names: readonly string[]): Record<string, string> {
  return Object.fromEntries(names.flatMap((name) => (headers[name] === undefined ? [] : [[name, String(headers[name])]])));
}
