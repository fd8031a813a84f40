import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";

/** A request that an endpoint has received. */
export interface ReceivedDelivery {
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
  /** Time at which the request had arrived, in Unix milliseconds. */
  readonly at: number;
}

/** Answers a request. */
export type Answer = (response: ServerResponse, request: ReceivedDelivery) => void;

/** Endpoint of webhooks on loopback, which ends with the test. */
export class Endpoint {
  readonly url: string;
  readonly received: ReceivedDelivery[] = [];
  /** Answers all requests from now on; with 204 by default. */
  answer: Answer = accept;
  #arrived = Promise.withResolvers<void>();

  private constructor(url: string) {
    this.url = url;
  }

  static async start(): Promise<Endpoint> {
    const server = createServer(async (request, response) => {
      response.on("error", () => undefined);
      const delivery = { headers: request.headers, body: await text(request), at: Date.now() };
      endpoint.received.push(delivery);
      endpoint.#arrived.resolve();
      endpoint.#arrived = Promise.withResolvers();
      endpoint.answer(response, delivery);
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    onTestFinished(() => {
      server.closeAllConnections();
      server.close();
    });
    const endpoint = new Endpoint(`http://127.0.0.1:${(server.address() as AddressInfo).port}/hook`);
    return endpoint;
  }

  /** Waits until a number of requests have arrived in all. */
  async receive(count: number): Promise<readonly ReceivedDelivery[]> {
    while (this.received.length < count) await this.#arrived.promise;
    return this.received;
  }
}

/** Accepts a request. */
export const accept: Answer = (response) => void response.writeHead(204).end();

/** Returns an answer with a status. */
export function answerWith(status: number, headers: Record<string, string> = {}, body = ""): Answer {
  return (response) => void response.writeHead(status, headers).end(body);
}
