import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

/** Endpoint of a model that rejects every request with status 429, and asks for a retry after five minutes. */
export interface LimitedModel {
  readonly url: string;
  end(): Promise<void>;
}

/** Starts the endpoint on a free loopback port. */
export async function startLimitedModel(): Promise<LimitedModel> {
  const server = createServer((request, response) => {
    request.resume();
    response.writeHead(429, { "content-type": "application/json", "retry-after": "300" });
    response.end(JSON.stringify({ error: { message: "Too many requests." } }));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`,
    async end() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
}
